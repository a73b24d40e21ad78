import { constants, type IncomingHttpHeaders, type OutgoingHttpHeaders, type ServerHttp2Stream } from 'node:http2';
import { gunzipSync } from 'node:zlib';
import type { ByteAccount } from '@raft/core';
import { GrpcReader, grpcContentType } from '@raft/wire/grpc';
import { etcdError } from '../protocol/errors.js';
import { type Body, chunksOf } from './body.js';
import { GrpcError, Status } from './status.js';

const responseHeaders = { ':status': 200, 'content-type': grpcContentType };
/** Nothing more of a call's responses is encoded while this much waits to be sent. */
const maxUnsentBytes = 512 * 1024;
/** No more requests of a streaming call are read while this many responses wait. */
const maxQueuedResponses = 64;

interface Response {
  readonly chunks: Iterator<Buffer | null, void>;
  readonly heldBytes: number;
}

/** One gRPC call on an HTTP/2 stream. Its responses are encoded piece by piece, as the client reads them and the budget allows. */
export class Call {
  /** Is called when every response so far has been given to the socket, and there is room for more. */
  onIdle = (): void => {};
  readonly #reader: GrpcReader;
  readonly #responses: Response[] = [];
  /** What the budget counts of a request that is not complete. */
  #partialBytes = 0;
  #unsentBytes = 0;
  /** Set by `finish`. */
  #trailers: OutgoingHttpHeaders | undefined;
  #onRoom: (() => void) | undefined;
  #stalledChecks = 0;

  constructor(
    private readonly stream: ServerHttp2Stream,
    readonly headers: IncomingHttpHeaders,
    readonly account: ByteAccount,
    private readonly maxMessageBytes: number,
  ) {
    this.#reader = new GrpcReader((bytes) => {
      if (bytes <= maxMessageBytes) return true;
      throw new GrpcError(
        Status.resourceExhausted,
        `grpc: received message larger than max (${bytes} vs. ${maxMessageBytes})`,
      );
    });
    // A reset by the client; `close` follows.
    stream.on('error', () => {});
    stream.once('close', () => {
      this.#dropResponses(0);
      this.#countPartial(0);
      this.#sent(this.#unsentBytes);
      this.#onRoom?.();
    });
  }

  get isOpen(): boolean {
    return this.#trailers === undefined && !this.#isClosed;
  }

  /** Whether another response would be encoded at once. */
  get isIdle(): boolean {
    return this.#responses.length === 0 && this.#unsentBytes < maxUnsentBytes;
  }

  get #isClosed(): boolean {
    return this.stream.destroyed || this.stream.closed;
  }

  onClose(listener: () => void): void {
    this.stream.once('close', listener);
  }

  /** Call every second. Ends a unary call whose client neither completes its request nor reads its response, since it holds memory. */
  checkProgress(maxSeconds: number): void {
    const waitsForClient = this.#partialBytes > 0 || this.#unsentBytes > 0;
    if (waitsForClient && ++this.#stalledChecks > maxSeconds) this.stream.close(constants.NGHTTP2_ENHANCE_YOUR_CALM);
  }

  /** Calls `listener` with the request of a unary call. */
  onRequest(listener: (message: Buffer) => void): void {
    let isReceived = false;
    this.stream.on('data', (chunk: Buffer) => {
      if (isReceived || !this.isOpen) return;
      try {
        const [message] = this.#messagesAfter(chunk);
        isReceived = message !== undefined;
        if (message !== undefined) listener(this.#plain(...message));
      } catch (error) {
        this.finish(error instanceof GrpcError ? error : new GrpcError(Status.internal, String(error)));
      }
    });
    this.stream.on('end', () => {
      if (!isReceived) this.finish(new GrpcError(Status.internal, 'grpc: the request has no complete message'));
    });
  }

  /** The requests of a streaming call. None is read while the client does not read its responses. */
  async *requests(): AsyncGenerator<Buffer, void> {
    for await (const chunk of this.stream.iterator({ destroyOnReturn: false })) {
      for (const message of this.#messagesAfter(chunk as Buffer)) {
        while (this.isOpen && this.#responses.length >= maxQueuedResponses) {
          await new Promise<void>((resolve) => {
            this.#onRoom = resolve;
          });
        }
        if (!this.isOpen) return;
        yield this.#plain(...message);
      }
    }
  }

  send(body: Body): void {
    if (!this.isOpen) return;
    this.#enqueue(body);
    if (this.#responses.length === 1) this.#pump();
  }

  /** Ends the call, with a last message or an error. An error drops the responses that have not begun. Idempotent. */
  finish(last?: Body | GrpcError): void {
    if (!this.isOpen) return;
    const { stream } = this;
    const isError = last instanceof GrpcError;
    this.#trailers = isError
      ? { 'grpc-status': last.status, 'grpc-message': percentEncoded(last.message.slice(0, 1_000)) }
      : { 'grpc-status': Status.ok };
    if (isError) this.#dropResponses(stream.headersSent ? 1 : 0);
    else if (last !== undefined) this.#enqueue(last);
    this.#countPartial(0);
    if (isError && !stream.headersSent) stream.respond({ ...responseHeaders, ...this.#trailers }, { endStream: true });
    else this.#pump();
    // Discards the rest of the request.
    stream.resume();
  }

  #enqueue(body: Body): void {
    const { heldBytes = 0 } = body;
    this.account.hold(heldBytes);
    this.#responses.push({ chunks: chunksOf(body), heldBytes });
  }

  #dropResponses(kept: number): void {
    for (const { heldBytes } of this.#responses.splice(kept)) this.account.release(heldBytes);
  }

  readonly #pump = (): void => {
    const { stream, account } = this;
    if (this.#isClosed || stream.writableEnded) return;
    for (let [response] = this.#responses; response !== undefined; [response] = this.#responses) {
      if (this.#unsentBytes >= maxUnsentBytes) return;
      if (!account.sending.admits()) return account.sending.wait(this.#pump);
      for (let next = response.chunks.next(), count = 1; ; next = response.chunks.next(), count++) {
        if (next.done === true) account.release(this.#responses.shift()!.heldBytes);
        else if (next.value !== null) this.#write(next.value);
        // Most responses are one chunk, and are finished in the same turn.
        if (next.done === true || count === 2) break;
      }
      this.#onRoom?.();
    }
    const trailers = this.#trailers;
    if (trailers === undefined) return this.isIdle ? this.onIdle() : undefined;
    this.#responding().once('wantTrailers', () => stream.sendTrailers(trailers));
    stream.end();
  };

  #write(chunk: Buffer): void {
    const { length } = chunk;
    this.#unsentBytes += length;
    this.account.queue(length);
    this.#responding().write(chunk, () => {
      const wasCongested = this.#unsentBytes >= maxUnsentBytes;
      this.#stalledChecks = 0;
      this.#sent(Math.min(length, this.#unsentBytes));
      if (wasCongested) this.#pump();
    });
  }

  #sent(bytes: number): void {
    this.#unsentBytes -= bytes;
    this.account.sent(bytes);
  }

  #responding(): ServerHttp2Stream {
    if (!this.stream.headersSent) this.stream.respond(responseHeaders, { waitForTrailers: true });
    return this.stream;
  }

  #messagesAfter(chunk: Buffer): (readonly [message: Buffer, isCompressed: boolean])[] {
    const messages: [Buffer, boolean][] = [];
    this.#reader.push(chunk, (message, isCompressed) => messages.push([message, isCompressed]));
    if (!this.#countPartial(this.#reader.bufferedBytes)) throw etcdError('tooManyRequests');
    return messages;
  }

  /** Returns false if the budget has no room for more. */
  #countPartial(bytes: number): boolean {
    this.account.answered(this.#partialBytes);
    const hasRoom = bytes === 0 || this.account.receive(bytes);
    this.#partialBytes = hasRoom ? bytes : 0;
    return hasRoom;
  }

  #plain(message: Buffer, isCompressed: boolean): Buffer {
    if (!isCompressed) return message;
    const encoding = this.headers['grpc-encoding'];
    if (encoding !== 'gzip')
      throw new GrpcError(Status.unimplemented, `grpc: the encoding ${encoding} is not supported`);
    try {
      return gunzipSync(message, { maxOutputLength: this.maxMessageBytes });
    } catch (error) {
      throw new GrpcError(Status.internal, `grpc: failed to decompress the received message: ${String(error)}`);
    }
  }
}

function percentEncoded(text: string): string {
  return text.replace(/[^ -$&-~]+/g, (run) => Buffer.from(run).toString('hex').toUpperCase().replace(/../g, '%$&'));
}
