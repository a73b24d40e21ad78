import { crc32 } from 'node:zlib';

/** A frame is a CRC-32 of all that follows, the length of the body, and the body. */
export const headerBytes = 8;

export function toFrame(body: Buffer): Buffer {
  const frame = Buffer.concat([Buffer.alloc(headerBytes), body]);
  frame.writeUInt32LE(body.length, 4);
  frame.writeUInt32LE(crc32(frame.subarray(4)), 0);
  return frame;
}

/** The bodies up to the first frame that is incomplete or corrupt. */
export function* bodiesIn(bytes: Buffer): Generator<Buffer> {
  let start = 0;
  while (start + headerBytes <= bytes.length) {
    const end = start + headerBytes + bytes.readUInt32LE(start + 4);
    if (end > bytes.length || crc32(bytes.subarray(start + 4, end)) !== bytes.readUInt32LE(start)) return;
    yield bytes.subarray(start + headerBytes, end);
    start = end;
  }
}
