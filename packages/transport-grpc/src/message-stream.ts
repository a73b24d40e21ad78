import type { Http2Stream } from 'node:http2';
import { GrpcReader, grpcPrefixBytes, writeGrpcPrefix } from '@raft/wire/grpc';
import type { FrameStream } from './stream-connection.js';

/** For a smaller part of a message, a copy costs less than a second write. */
const maxCopiedBytes = 16 * 1024;

/**
 * Uncompressed gRPC messages on an HTTP/2 stream. The calls of grpc-js cost about as much again per message, which every lone
 * write would pay four times.
 */
export class MessageStream implements FrameStream {
  private readonly reader: GrpcReader;

  /** @param onInvalid called at most once; no message follows */
  constructor(
    private readonly stream: Http2Stream,
    maxMessageBytes: number,
    onInvalid: (error: Error) => void,
  ) {
    this.reader = new GrpcReader((bytes, isCompressed) => {
      if (!isCompressed && bytes <= maxMessageBytes) return true;
      const problem = isCompressed
        ? 'is compressed, but the call has no encoding'
        : `has ${bytes} bytes, more than ${maxMessageBytes}`;
      onInvalid(new Error(`a gRPC message ${problem}`));
      return false;
    });
  }

  on(event: 'data', listener: (message: Buffer) => void): void {
    this.stream.on(event, (chunk: Buffer) => this.reader.push(chunk, listener));
  }

  write(parts: readonly Buffer[], bytes: number, onSent: () => void): void {
    const { stream } = this;
    if (!stream.writable) return;
    // Only the last part can be very large, because such a frame has its element to itself.
    const last = parts.at(-1)!;
    const isCopied = last.length <= maxCopiedBytes;
    const head = Buffer.allocUnsafe(grpcPrefixBytes + bytes - (isCopied ? 0 : last.length));
    writeGrpcPrefix(head, bytes);
    let at = grpcPrefixBytes;
    for (const part of isCopied ? parts : parts.slice(0, -1)) {
      head.set(part, at);
      at += part.length;
    }
    if (isCopied) {
      stream.write(head, onSent);
      return;
    }
    stream.cork();
    stream.write(head);
    stream.write(last, onSent);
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
}
