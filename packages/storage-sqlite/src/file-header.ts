import { isOneBitApart, type StoreErrors } from '@raft/core/storage';

/** `RAFT` in ASCII. Identifies the file in its header, for this package and for `file raft.db`. */
export const applicationId = 0x52_41_46_54;

/** Format of the file, in the header as user version. 1: the table `kv` with key, sum and value. 2: also `change_buffer`. */
export const formatVersion = 2;

/** A format number above this is more likely a flipped bit than a release. */
const maxLikelyVersion = 64;

export const fileHeaderBytes = 100;

/** The beginning of page 1 (sqlite.org/fileformat2.html#the_database_header). */
export class FileHeader {
  readonly #bytes = Buffer.alloc(fileHeaderBytes);

  /** Missing bytes of `page` read as 0. */
  constructor(page: Buffer) {
    page.copy(this.#bytes);
  }

  get pageBytes(): number {
    const stored = this.#bytes.readUInt16BE(16);
    return stored === 1 ? 65_536 : stored;
  }

  /** Changes when a connection writes this page. */
  get changeCounter(): number {
    return this.#bytes.readUInt32BE(24);
  }

  /** SQLite's schema cookie, which only grows. The store raises it in each generation of the log: see `SyncTracker`. */
  get epoch(): number {
    return this.#bytes.readInt32BE(40);
  }

  /**
   * Rejects a newer format, and a header of ours that is corrupt. `isUnchanged`: whether the change counter is as this
   * version left it; `undefined` when that is not known.
   */
  check(isUnchanged: boolean | undefined, errors: StoreErrors): void {
    const id = this.#bytes.subarray(68, 72);
    if (isOneBitApart(id, bytesOf(applicationId))) throw errors.corrupt('the application id in the header is corrupt');
    if (id.readInt32BE() !== applicationId) return;
    const version = this.#bytes.readInt32BE(60);
    if (version !== 1 && version !== formatVersion) {
      const mayBeFlipped = isOneBitApart(bytesOf(version), bytesOf(formatVersion));
      const isCorrupt = version < 1 || (mayBeFlipped && (isUnchanged ?? version > maxLikelyVersion));
      throw isCorrupt ? errors.corrupt('the format number in the header is corrupt') : errors.tooNew(version);
    }
    // The versions for writing and for reading, and that of the schema.
    const isKnown = [18, 19].every((at) => [1, 2].includes(this.#bytes[at]!)) && this.#bytes.readUInt32BE(44) <= 4;
    if (!isKnown) throw errors.corrupt('the header of the file is corrupt');
  }
}

function bytesOf(value: number): Buffer {
  const bytes = Buffer.alloc(4);
  bytes.writeInt32BE(value);
  return bytes;
}
