import type { IncomingHttpHeaders, ServerHttp2Stream } from 'node:http2';
import { gunzipSync } from 'node:zlib';
import { GrpcReader, grpcContentType } from '@raft/wire/grpc';
import { type Exchange, Http2Exchange } from '../http/exchange.js';
import { type Body, chunksOf } from './body.js';
import { GrpcError, messageTooLarge, Status } from './status.js';

/** Gives a request as protobuf. It is put off until the request's turn, since the result can be much larger than what was received. */
export type Received = () => Buffer;

/** How the messages of a call travel: as gRPC, or as the gateway's JSON. */
export interface CallChannel {
  readonly exchange: Exchange;
  /** Of a request that is not complete yet. */
  readonly bufferedBytes: number;
  /** The requests that this chunk completes. */
  read(chunk: Buffer): Received[];
  /** What a call's only request is if its input ends without one. Throws unless that is allowed. */
  missingRequest(): Buffer;
  /** Null is only a chance to pause. */
  chunksOf(body: Body): Iterator<Buffer | null, void>;
  /** Is called before the first chunk. */
  begin(): void;
  end(error: GrpcError | undefined): void;
}

const responseHeaders = { ':status': 200, 'content-type': grpcContentType };

export class GrpcChannel implements CallChannel {
  readonly exchange: Exchange;
  readonly chunksOf = chunksOf;
  readonly #reader: GrpcReader;
  readonly #stream: ServerHttp2Stream;
  readonly #maxMessageBytes: number;

  constructor(stream: ServerHttp2Stream, headers: IncomingHttpHeaders, maxMessageBytes: number) {
    this.#stream = stream;
    this.#maxMessageBytes = maxMessageBytes;
    this.exchange = new Http2Exchange(stream, headers);
    this.#reader = new GrpcReader((bytes) => {
      if (bytes <= maxMessageBytes) return true;
      throw messageTooLarge(bytes, maxMessageBytes);
    });
  }

  get bufferedBytes(): number {
    return this.#reader.bufferedBytes;
  }

  read(chunk: Buffer): Received[] {
    const messages: Received[] = [];
    this.#reader.push(chunk, (message, isZipped) => messages.push(() => (isZipped ? this.#unzip(message) : message)));
    return messages;
  }

  missingRequest(): never {
    throw new GrpcError(Status.internal, 'grpc: the request has no complete message');
  }

  begin(): void {
    this.#stream.respond(responseHeaders, { waitForTrailers: true });
  }

  end(error: GrpcError | undefined): void {
    const stream = this.#stream;
    const trailers = error
      ? { 'grpc-status': error.status, 'grpc-message': percentEncoded(error.message.slice(0, 1_000)) }
      : { 'grpc-status': Status.ok };
    if (!stream.headersSent) return stream.respond({ ...responseHeaders, ...trailers }, { endStream: true });
    stream.on('wantTrailers', () => stream.sendTrailers(trailers));
    stream.end();
  }

  #unzip(message: Buffer): Buffer {
    const encoding = this.exchange.headers['grpc-encoding'];
    if (encoding !== 'gzip') {
      throw new GrpcError(Status.unimplemented, `grpc: the encoding ${encoding} is not supported`);
    }
    try {
      return gunzipSync(message, { maxOutputLength: this.#maxMessageBytes });
    } catch (error) {
      throw new GrpcError(Status.internal, `grpc: failed to decompress the received message: ${String(error)}`);
    }
  }
}

function percentEncoded(text: string): string {
  return text.replace(/[^ -$&-~]+/g, (run) => Buffer.from(run).toString('hex').toUpperCase().replace(/../g, '%$&'));
}
