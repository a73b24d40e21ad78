import { RaftError } from '@raft/core';
import { type Frame, FrameKind, type FrameSource } from '@raft/wire/transport';
import { checksum, deflatedFlag, headerBytes, highestKind } from './frame.js';

interface Header {
  readonly bytes: Buffer;
  readonly kind: FrameKind;
  readonly deflated: boolean;
  readonly length: number;
}

/**
 * Splits a byte stream into frames. Frames are pulled, so the consumer can pause between any two.
 *
 * A frame that arrived in one chunk is a view into that chunk; otherwise it is copied once. A length from the peer is
 * checked against the limit before anything is allocated.
 */
export class FrameReader implements FrameSource {
  private readonly chunks: Buffer[] = [];
  /** Bytes of the first chunk that were read. */
  private offset = 0;
  private available = 0;
  private header: Header | undefined;
  /** A payload being assembled from several chunks, and the bytes filled so far. */
  private partial: Buffer | undefined;
  private filled = 0;

  /** @param maxPayloadBytes larger frames are rejected; may change between frames */
  constructor(public maxPayloadBytes: number) {}

  /** Takes bytes from the stream. They must not change afterwards. */
  push(chunk: Buffer): void {
    if (chunk.length === 0) return;
    this.chunks.push(chunk);
    this.available += chunk.length;
  }

  /** The next frame, or undefined if more bytes are needed. Throws `RAFT_CONNECTION_FAILED` on invalid framing. */
  next(): Frame | undefined {
    this.header ??= this.readHeader();
    if (this.header === undefined) return undefined;
    const payload = this.readPayload(this.header.length);
    if (payload === undefined) return undefined;
    const { bytes, kind, deflated } = this.header;
    this.header = undefined;
    if (checksum(bytes, payload) !== bytes.readUInt32LE(8)) throw broken('its checksum does not match');
    return { kind, deflated, payload };
  }

  private readHeader(): Header | undefined {
    if (this.available < headerBytes) return undefined;
    const bytes = this.takeWhole(headerBytes) ?? this.copy(Buffer.allocUnsafe(headerBytes), 0);
    const length = bytes.readUInt32LE(0);
    const kind = bytes[4]!;
    const flags = bytes[5]!;
    if (kind === 0 || kind > highestKind) throw broken(unknownKind(bytes));
    if (flags !== 0 && (flags !== deflatedFlag || kind !== FrameKind.message)) throw broken(`its flags are ${flags}`);
    if (bytes.readUInt16LE(6) !== 0) throw broken('its reserved bytes are not 0');
    if (length > this.maxPayloadBytes) throw broken(`it has ${length} bytes, more than ${this.maxPayloadBytes}`);
    return { bytes, kind: kind as FrameKind, deflated: flags === deflatedFlag, length };
  }

  private readPayload(length: number): Buffer | undefined {
    if (this.partial === undefined) {
      const whole = this.takeWhole(length);
      if (whole !== undefined || this.available === 0) return whole;
      this.partial = Buffer.allocUnsafe(length);
      this.filled = 0;
    }
    const { partial } = this;
    const before = this.available;
    this.copy(partial, this.filled);
    this.filled += before - this.available;
    if (this.filled < length) return undefined;
    this.partial = undefined;
    return partial;
  }

  /** The next `length` bytes as a view, when they are in one chunk. */
  private takeWhole(length: number): Buffer | undefined {
    if (length === 0) return Buffer.alloc(0);
    const chunk = this.chunks[0];
    if (chunk === undefined || chunk.length - this.offset < length) return undefined;
    const view = chunk.subarray(this.offset, this.offset + length);
    this.consume(length);
    return view;
  }

  /** Moves the available bytes into `target`, starting at `at`. */
  private copy(target: Buffer, at: number): Buffer {
    let position = at;
    while (position < target.length && this.available > 0) {
      const copied = this.chunks[0]!.copy(target, position, this.offset);
      this.consume(copied);
      position += copied;
    }
    return target;
  }

  /** Marks bytes of the first chunk as read. */
  private consume(length: number): void {
    this.offset += length;
    this.available -= length;
    if (this.offset === this.chunks[0]!.length) {
      this.chunks.shift();
      this.offset = 0;
    }
  }
}

function unknownKind(header: Buffer): string {
  // The start of the connection preface: RFC 9113, 3.4.
  if (header.toString('latin1') !== 'PRI * HTTP/2') return `its kind is ${header[4]}`;
  return 'it is HTTP/2, so the sender may use the gRPC transport; all members need the same transport.type';
}

function broken(what: string): RaftError {
  return new RaftError('RAFT_CONNECTION_FAILED', `a frame is malformed: ${what}`, { details: { malformed: true } });
}
