import { crc32 } from 'node:zlib';

/** The tag of `Frame.checksum` in raft.proto: field 9, a fixed32. */
const tag = (9 << 3) | 5;
/** The tag and the value. */
export const checksumBytes = 5;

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
    this.sent = frames.reduce((sum, frame) => crc32(frame, sum), this.sent ?? 0);
    const field = Buffer.allocUnsafe(checksumBytes);
    field[0] = tag;
    field.writeUInt32LE(this.sent, 1);
    return [field, ...frames];
  }

  /** Whether the next element from the peer is intact. After its first checksum, every element must have one. */
  verify(element: Buffer): boolean {
    if (element.length < checksumBytes || element[0] !== tag) return this.received === undefined;
    this.received = crc32(element.subarray(checksumBytes), this.received);
    return element.readUInt32LE(1) === this.received;
  }
}
