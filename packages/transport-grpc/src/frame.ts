import { RaftError } from '@raft/core';
import { type Frame, FrameKind, type FrameSource } from '@raft/wire/transport';
import protobuf from 'protobufjs/minimal.js';
import { type Checksums, checksumBytes } from './checksums.js';

/*
 * Encodes frames as fields of the `Frame` message in raft.proto. Concatenated fields form one protobuf message, so
 * several frames can share a stream element without re-encoding.
 */

/** The field of each kind of frame. */
const fields: Readonly<Record<FrameKind, number>> = {
  [FrameKind.handshake]: 1,
  [FrameKind.handshakeReply]: 2,
  [FrameKind.message]: 3,
  [FrameKind.ping]: 5,
  [FrameKind.pong]: 6,
  [FrameKind.proof]: 7,
  [FrameKind.renew]: 8,
};
const deflatedField = 4;
const lengthDelimited = 2;

const kinds = new Map<number, FrameKind>();
for (const kind of Object.values(FrameKind)) kinds.set(fields[kind], kind);

/** A one-byte tag and a length padded to five bytes, so the header's size is known before the payload's. */
export const headerBytes = 6;

/** What a stream element adds to the largest message. */
export const elementOverheadBytes = checksumBytes + headerBytes;

/** Fills in the tag and length of `frame`, whose payload starts at `headerBytes`. */
export function sealFrame(frame: Buffer, kind: FrameKind, deflated = false): void {
  const length = frame.length - headerBytes;
  frame[0] = ((deflated ? deflatedField : fields[kind]) << 3) | lengthDelimited;
  // A varint may be padded with zeros.
  for (let i = 0; i < 4; i++) frame[1 + i] = ((length >>> (7 * i)) & 127) | 128;
  frame[5] = length >>> 28;
}

/** Splits stream elements into frames, without copying. */
export class FrameReader implements FrameSource {
  maxPayloadBytes = 0;
  private readonly waiting: protobuf.Reader[] = [];

  constructor(private readonly checksums: Checksums) {}

  push(element: Buffer): void {
    this.waiting.push(protobuf.Reader.create(element));
  }

  next(): Frame | undefined {
    for (let reader = this.waiting[0]; reader !== undefined; reader = this.waiting[0]) {
      const frame = this.read(reader);
      if (frame !== undefined) return frame;
      this.waiting.shift();
    }
    return undefined;
  }

  /** The next known frame; undefined at the end. */
  private read(reader: protobuf.Reader): Frame | undefined {
    if (reader.pos === 0 && !this.checksums.verify(reader.buf as Buffer)) throw malformed('its checksum is wrong');
    while (reader.pos < reader.len) {
      const frame = this.readField(reader);
      if (frame !== undefined) return frame;
    }
    return undefined;
  }

  private readField(reader: protobuf.Reader): Frame | undefined {
    try {
      const tag = reader.uint32();
      const field = tag >>> 3;
      const deflated = field === deflatedField;
      const kind = deflated ? FrameKind.message : kinds.get(field);
      if (kind === undefined) {
        reader.skipType(tag & 7);
        return undefined;
      }
      if ((tag & 7) !== lengthDelimited) throw new Error(`field ${field} has the wrong wire type`);
      const payload = reader.bytes() as Buffer;
      if (payload.length > this.maxPayloadBytes) {
        throw new Error(`it has ${payload.length} bytes, more than ${this.maxPayloadBytes}`);
      }
      return { kind, deflated, payload };
    } catch (cause) {
      throw malformed((cause as Error).message, { cause });
    }
  }
}

function malformed(why: string, options?: ErrorOptions): RaftError {
  const details = { malformed: true };
  return new RaftError('RAFT_CONNECTION_FAILED', `a frame is malformed: ${why}`, { ...options, details });
}
