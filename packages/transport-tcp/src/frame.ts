import { crc32 } from 'node:zlib';
import { FrameKind } from '@raft/wire/transport';

export const highestKind = FrameKind.renew;

/** The payload is compressed; only set on messages. */
export const deflatedFlag = 1;

/*
 * Layout, little-endian:
 *    0 u32  bytes of the payload
 *    4 u8   kind
 *    5 u8   flags
 *    6 u16  reserved, 0
 *    8 u32  CRC-32 of the eight bytes before it and of the payload
 *   12      payload
 */
export const headerBytes = 12;
export const checkedHeaderBytes = 8;

/** Fills in the header of `frame`, whose payload starts at `headerBytes`. */
export function sealFrame(frame: Buffer, kind: FrameKind, deflated = false): void {
  frame.writeUInt32LE(frame.length - headerBytes, 0);
  frame.writeUInt32LE(kind | ((deflated ? deflatedFlag : 0) << 8), 4);
  frame.writeUInt32LE(checksum(frame, frame.subarray(headerBytes)), 8);
}

export function checksum(header: Buffer, payload: Buffer): number {
  return crc32(payload, crc32(header.subarray(0, checkedHeaderBytes)));
}
