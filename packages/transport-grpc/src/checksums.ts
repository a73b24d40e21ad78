import { crc32 } from 'node:zlib';
import { checkedParts } from './checked-parts.js';

/** The tag of `Frame.checksum` in raft.proto: field 9, a fixed32. */
const tag = (9 << 3) | 5;
/** The tag and the value. */
export const checksumBytes = 5;

const continued = (previous: number | undefined, parts: readonly Buffer[]): number =>
  parts.reduce((sum, part) => crc32(part, sum), previous ?? 0);

/**
 * The checksums of one stream, in both directions. Each continues the one before it, so it also reveals a lost element.
 *
 * Each side offers one with its first element, and continues if the other side has offered one too. A feature of the
 * handshake would not do, because it could not protect the handshake itself.
 */
export class Checksums {
  private sent: number | undefined;
  private received: number | undefined;

  /** The parts of the next element: its frames, behind a checksum if one is due. */
  seal(frames: readonly Buffer[]): readonly Buffer[] {
    // A peer that does not know the field would count it against its limit on the size of a message.
    if (this.sent !== undefined && this.received === undefined) return frames;
    this.sent = continued(this.sent, frames.length === 1 ? checkedParts(frames[0]!) : frames);
    const field = Buffer.allocUnsafe(checksumBytes);
    field[0] = tag;
    field.writeUInt32LE(this.sent, 1);
    return [field, ...frames];
  }

  /** Whether the next element from the peer is intact. After its first checksum, every element must have one. */
  verify(element: Buffer): boolean {
    if (element.length < checksumBytes || element[0] !== tag) return this.received === undefined;
    this.received = continued(this.received, checkedParts(element.subarray(checksumBytes)));
    return element.readUInt32LE(1) === this.received;
  }
}
