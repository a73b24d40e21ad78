import type { IncomingHttpHeaders, OutgoingHttpHeaders, ServerHttp2Stream } from 'node:http2';
import { gunzipSync } from 'node:zlib';
import { GrpcError, Status } from './status.js';

/** A flag for compression, and the length. */
const prefixBytes = 5;
const responseHeaders = { ':status': 200, 'content-type': 'application/grpc' };
/** A call counts as congested while this much waits to be sent. */
const maxBufferedBytes = 1024 * 1024;

/** One gRPC call on an HTTP/2 stream. */
export class Call {
  #chunks: Buffer[] = [];
  #length = 0;
  #needed = prefixBytes;
  #isFinished = false;

  constructor(
    private readonly stream: ServerHttp2Stream,
    readonly headers: IncomingHttpHeaders,
    private readonly maxMessageBytes: number,
  ) {
    // A reset by the client; `close` follows.
    stream.on('error', () => {});
  }

  get isOpen(): boolean {
    return !this.#isFinished && !this.stream.destroyed && !this.stream.closed;
  }

  get isCongested(): boolean {
    return this.stream.writableLength > maxBufferedBytes;
  }

  onClose(listener: () => void): void {
    this.stream.once('close', listener);
  }

  /** Calls `listener` with the request of a unary call. */
  onRequest(listener: (message: Buffer) => void): void {
    let isReceived = false;
    this.stream.on('data', (chunk: Buffer) => {
      if (isReceived || !this.isOpen) return;
      try {
        const [message] = this.#messagesAfter(chunk);
        isReceived = message !== undefined;
        if (message !== undefined) listener(message);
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
        await this.drained();
        if (!this.isOpen) return;
        yield message;
      }
    }
  }

  /** Resolves when the call is not congested, or has closed. */
  async drained(): Promise<void> {
    const { stream } = this;
    if (!this.isCongested || !this.isOpen) return;
    await new Promise<void>((resolve) => {
      const done = (): void => {
        stream.off('drain', done).off('close', done);
        resolve();
      };
      // Every watcher of the call may wait.
      stream.setMaxListeners(0).on('drain', done).on('close', done);
    });
  }

  send(message: Uint8Array): void {
    if (this.isOpen) this.#responding().write(framed(message));
  }

  /** Ends the call, with a last message or an error. Idempotent. */
  finish(last?: Uint8Array | GrpcError): void {
    if (!this.isOpen) return;
    this.#isFinished = true;
    const { stream } = this;
    const isError = last instanceof GrpcError;
    const trailers: OutgoingHttpHeaders = isError
      ? { 'grpc-status': last.status, 'grpc-message': percentEncoded(last.message.slice(0, 1_000)) }
      : { 'grpc-status': Status.ok };
    if (isError && !stream.headersSent) stream.respond({ ...responseHeaders, ...trailers }, { endStream: true });
    else {
      this.#responding().once('wantTrailers', () => stream.sendTrailers(trailers));
      stream.end(last === undefined || isError ? undefined : framed(last));
    }
    // Discards the rest of the request.
    stream.resume();
  }

  #responding(): ServerHttp2Stream {
    if (!this.stream.headersSent) this.stream.respond(responseHeaders, { waitForTrailers: true });
    return this.stream;
  }

  #messagesAfter(chunk: Buffer): Buffer[] {
    this.#chunks.push(chunk);
    this.#length += chunk.length;
    if (this.#length < this.#needed) return [];
    let rest = this.#chunks.length === 1 ? chunk : Buffer.concat(this.#chunks);
    const messages: Buffer[] = [];
    for (; ; rest = rest.subarray(this.#needed)) {
      const length = rest.length < prefixBytes ? 0 : rest.readUInt32BE(1);
      if (length > this.maxMessageBytes) {
        const message = `grpc: received message larger than max (${length} vs. ${this.maxMessageBytes})`;
        throw new GrpcError(Status.resourceExhausted, message);
      }
      this.#needed = prefixBytes + length;
      if (rest.length < this.#needed) break;
      const message = rest.subarray(prefixBytes, this.#needed);
      messages.push(rest[0] === 0 ? message : this.#inflated(message));
    }
    this.#chunks = rest.length === 0 ? [] : [rest];
    this.#length = rest.length;
    return messages;
  }

  #inflated(message: Buffer): Buffer {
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

function framed(message: Uint8Array): Buffer {
  const frame = Buffer.allocUnsafe(prefixBytes + message.length);
  frame[0] = 0;
  frame.writeUInt32BE(message.length, 1);
  frame.set(message, prefixBytes);
  return frame;
}

function percentEncoded(text: string): string {
  return text.replace(/[^ -$&-~]+/g, (run) => Buffer.from(run).toString('hex').toUpperCase().replace(/../g, '%$&'));
}
