import { crc32 } from 'node:zlib';
import type { BatchOp, SnapshotMetadata, Storage } from '@raft/base';
import type { TimeSlicer } from '../util/time-slicer.js';
import { chunkKey, chunkOffset, type SnapshotKey, snapshotDataEnd, snapshotDataStart, snapshotKey } from './keys.js';
import { corruptRecord, encodeRecord, frame, isCorruption, unframe } from './record.js';

/** The record that identifies a completely stored snapshot: the key of its chunks, and its metadata. */
export interface StoredSnapshot {
  readonly key: SnapshotKey;
  readonly metadata: SnapshotMetadata;
  /** Only in a checkpoint (see `checkpoint.ts`): the size of the state that it leaves out. */
  readonly stateBytes?: number;
}

interface Chunk {
  /** Its offset in the snapshot. */
  readonly start: number;
  readonly data: Buffer;
}

/** Bytes of a snapshot removed per batch. */
const removedAtOnce = 4 * 1024 * 1024;

/** Bytes that a stream fetches at once. It is the default size of a chunk. */
const streamedAtOnce = 1024 * 1024;
const maxChunksAtOnce = 1_024;

/**
 * Stores snapshots in checksummed chunks. A snapshot exists once its pointer record is written.
 *
 * A storage may be synchronous, so this yields to the event loop after each chunk to let heartbeats and writes through.
 */
export class SnapshotStore {
  private stopped = false;

  /** `turn` yields to the event loop. Offline tools omit it and `pace`. */
  constructor(
    private readonly storage: Storage,
    private readonly turn: () => Promise<void> = () => Promise.resolve(),
    readonly slicer?: TimeSlicer,
  ) {}

  /** Stores a chunk. It becomes durable with the pointer record, or is removed at the next start. */
  async putChunk(key: SnapshotKey, offset: number, data: Uint8Array): Promise<void> {
    await this.storage.set(chunkKey(key, offset), frame(data));
    await this.turn();
  }

  /** The bytes of the chunk that holds `offset`, from there on. */
  async readFrom({ key, metadata }: StoredSnapshot, offset: number): Promise<Buffer> {
    const range = { limit: 1, reverse: true } as const;
    const [found] = await this.storage.getRange(chunkKey(key, 0), chunkKey(key, offset + 1), range);
    const data = found === undefined ? null : unframe(found.value);
    const skip = found === undefined ? 0 : offset - chunkOffset(found.key);
    if (data !== null && skip < data.length) return data.subarray(skip);
    throw corruptRecord(this.storage, `snapshot ${metadata.index}, byte ${offset} of ${metadata.size}`);
  }

  /**
   * Returns a `readFrom` for reading in order, which fetches about `aheadBytes` at once and keeps them. Each fetch can
   * wait behind a sync, and a caller may take a chunk in several parts.
   */
  reader(snapshot: StoredSnapshot, aheadBytes: number): (offset: number) => Promise<Buffer> {
    let chunks: readonly Chunk[] = [];
    const holding = (offset: number): Chunk | undefined =>
      chunks.find(({ start, data }) => start <= offset && offset < start + data.length);
    return async (offset) => {
      if (holding(offset) === undefined) chunks = await this.fetch(snapshot, offset, aheadBytes);
      const { start, data } = holding(offset)!;
      return data.subarray(offset - start);
    };
  }

  /** The chunk that holds `offset`, and the intact ones that begin within `bytes` after it. */
  private async fetch(snapshot: StoredSnapshot, offset: number, bytes: number): Promise<Chunk[]> {
    const end = chunkKey(snapshot.key, offset + bytes);
    const records = await this.rangeUnlessCorrupt(chunkKey(snapshot.key, offset), end);
    const chunks = records.flatMap(({ key, value }) => {
      const data = unframe(value);
      return data === null || data.length === 0 ? [] : [{ start: chunkOffset(key), data }];
    });
    if (chunks[0]?.start === offset) return chunks;
    return [{ start: offset, data: await this.readFrom(snapshot, offset) }, ...chunks];
  }

  /** A storage with its own checksums fails the whole range for one chunk, which the caller may never need. */
  private async rangeUnlessCorrupt(start: Uint8Array, end: Uint8Array): ReturnType<Storage['getRange']> {
    try {
      return await this.storage.getRange(start, end, { limit: maxChunksAtOnce });
    } catch (error) {
      if (isCorruption(error)) return [];
      throw error;
    }
  }

  /** The whole snapshot, checked against its size and checksum. */
  async *stream(snapshot: StoredSnapshot): AsyncGenerator<Uint8Array> {
    const { size, checksum, index } = snapshot.metadata;
    let offset = 0;
    let crc = 0;
    const pause = this.slicer?.begin();
    const read = this.reader(snapshot, streamedAtOnce);
    while (offset < size) {
      const data = await read(offset);
      crc = crc32(data, crc);
      offset += data.length;
      yield data;
      await this.turn();
      await pause?.();
    }
    if (crc !== checksum) throw corruptRecord(this.storage, `snapshot ${index}`);
  }

  /** Rejects if the snapshot is corrupt, whatever its format. */
  async verify(snapshot: StoredSnapshot): Promise<void> {
    for await (const _chunk of this.stream(snapshot));
  }

  /** Makes `snapshot` the latest one, durably. The previous one's chunks stay until `remove`, or the next start. */
  async publish(snapshot: StoredSnapshot, sync: boolean): Promise<void> {
    await this.storage.set(snapshotKey, encodeRecord(snapshot), { sync });
  }

  /** Removes the chunks of a snapshot of about `size` bytes. */
  async remove(key: SnapshotKey, size: number): Promise<void> {
    let from = 0;
    const pause = this.slicer?.begin();
    for (; from + removedAtOnce < size; from += removedAtOnce) {
      await this.storage.batch([removal(key, from, from + removedAtOnce)]);
      await this.turn();
      await pause?.();
      if (this.stopped) return;
    }
    await this.storage.batch([removal(key, from, Number.POSITIVE_INFINITY)]);
  }

  /** Ends a removal in progress early; the next start finishes it. */
  stop(): void {
    this.stopped = true;
    this.slicer?.hurry();
  }

  /** Removes the chunks of all snapshots except `kept`, which crashes left behind. */
  async removeOthers(kept: StoredSnapshot | null): Promise<void> {
    if (kept === null) {
      await this.storage.batch([{ type: 'deleteRange', start: snapshotDataStart, end: snapshotDataEnd }]);
      return;
    }
    const start = chunkKey(kept.key, 0);
    const end = chunkKey(kept.key, Number.POSITIVE_INFINITY);
    await this.storage.batch([
      { type: 'deleteRange', start: snapshotDataStart, end: start },
      { type: 'deleteRange', start: end, end: snapshotDataEnd },
    ]);
  }
}

function removal(key: SnapshotKey, from: number, to: number): BatchOp {
  return { type: 'deleteRange', start: chunkKey(key, from), end: chunkKey(key, to) };
}
