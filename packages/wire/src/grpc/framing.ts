/** Before each message: a byte that says whether it is compressed, and its length, big-endian. */
export const grpcPrefixBytes = 5;

export const grpcContentType = 'application/grpc';

/** Writes the prefix of an uncompressed message to the start of `buffer`. */
export function writeGrpcPrefix(buffer: Buffer, messageBytes: number): void {
  buffer[0] = 0;
  buffer.writeUInt32BE(messageBytes, 1);
}

/** Splits the chunks of a stream into messages. A message is copied only if it spans chunks, and then once. */
export class GrpcReader {
  /** Of the message that is not complete yet. */
  bufferedBytes = 0;
  private chunks: Buffer[] = [];
  /** The bytes that the next step needs: a prefix, or a whole message with its prefix. Infinity after a refusal. */
  private needed = grpcPrefixBytes;

  /** `accepts` sees each prefix before its message is buffered. If it returns false or throws, no message follows. */
  constructor(private readonly accepts: (bytes: number, isCompressed: boolean) => boolean) {}

  push(chunk: Buffer, listener: (message: Buffer, isCompressed: boolean) => void): void {
    if (this.needed === Number.POSITIVE_INFINITY) return;
    let bytes = chunk;
    if (this.bufferedBytes > 0) {
      this.chunks.push(chunk);
      this.bufferedBytes += chunk.length;
      if (this.bufferedBytes < this.needed) return;
      bytes = Buffer.concat(this.chunks, this.bufferedBytes);
      this.chunks = [];
    }
    let at = 0;
    for (this.readPrefix(bytes, at); at + this.needed <= bytes.length; this.readPrefix(bytes, at)) {
      const start = at;
      at += this.needed;
      listener(bytes.subarray(start + grpcPrefixBytes, at), bytes[start] !== 0);
    }
    this.bufferedBytes = bytes.length - at;
    if (this.bufferedBytes > 0) this.chunks.push(bytes.subarray(at));
  }

  private readPrefix(bytes: Buffer, at: number): void {
    this.needed = grpcPrefixBytes;
    if (at + grpcPrefixBytes > bytes.length) return;
    const length = bytes.readUInt32BE(at + 1);
    this.needed = Number.POSITIVE_INFINITY;
    if (this.accepts(length, bytes[at] !== 0)) this.needed = grpcPrefixBytes + length;
  }
}
