import type { Http2Stream } from 'node:http2';
import type { FrameStream } from './stream-connection.js';

/** Before each gRPC message: a byte that says whether it is compressed, and its length, big-endian. */
const prefixBytes = 5;
/** For a smaller message, a copy costs less than a second write. */
const maxCopiedBytes = 16 * 1024;

export const contentType = 'application/grpc';

/**
 * Uncompressed gRPC messages on an HTTP/2 stream. The calls of grpc-js cost about as much again per message, which every lone
 * write would pay four times.
 */
export class MessageStream implements FrameStream {
  private chunks: Buffer[] = [];
  private bytes = 0;
  /** The bytes that the next step needs: a prefix, or a whole message with its prefix. */
  private needed = prefixBytes;

  /** @param onInvalid called at most once; no message follows */
  constructor(
    private readonly stream: Http2Stream,
    private readonly maxMessageBytes: number,
    private readonly onInvalid: (error: Error) => void,
  ) {}

  on(event: 'data', listener: (message: Buffer) => void): void {
    this.stream.on(event, (chunk: Buffer) => this.receive(chunk, listener));
  }

  write(message: Buffer, onSent: () => void): void {
    const { stream } = this;
    if (!stream.writable) return;
    const isCopied = message.length <= maxCopiedBytes;
    const head = Buffer.allocUnsafe(prefixBytes + (isCopied ? message.length : 0));
    head[0] = 0;
    head.writeUInt32BE(message.length, 1);
    if (isCopied) {
      head.set(message, prefixBytes);
      stream.write(head, onSent);
      return;
    }
    stream.cork();
    stream.write(head);
    stream.write(message, onSent);
    stream.uncork();
  }

  end(): void {
    this.stream.end();
  }

  pause(): void {
    this.stream.pause();
  }

  resume(): void {
    this.stream.resume();
  }

  private receive(chunk: Buffer, listener: (message: Buffer) => void): void {
    if (this.needed === Number.POSITIVE_INFINITY) return;
    let bytes = chunk;
    if (this.bytes > 0) {
      this.chunks.push(chunk);
      this.bytes += chunk.length;
      if (this.bytes < this.needed) return;
      bytes = Buffer.concat(this.chunks, this.bytes);
      this.chunks = [];
    }
    let at = 0;
    for (this.needed = this.sizeAt(bytes, at); at + this.needed <= bytes.length; this.needed = this.sizeAt(bytes, at)) {
      const start = at + prefixBytes;
      at += this.needed;
      listener(bytes.subarray(start, at));
    }
    this.bytes = bytes.length - at;
    if (this.bytes > 0) this.chunks.push(bytes.subarray(at));
  }

  /** The size of the message at `at` with its prefix, as far as it is known; Infinity if it is invalid. */
  private sizeAt(bytes: Buffer, at: number): number {
    if (at + prefixBytes > bytes.length) return prefixBytes;
    const length = bytes.readUInt32BE(at + 1);
    if (bytes[at] === 0 && length <= this.maxMessageBytes) return prefixBytes + length;
    const problem =
      bytes[at] === 0
        ? `has ${length} bytes, more than ${this.maxMessageBytes}`
        : 'is compressed, but the call has no encoding';
    this.onInvalid(new Error(`a gRPC message ${problem}`));
    return Number.POSITIVE_INFINITY;
  }
}
