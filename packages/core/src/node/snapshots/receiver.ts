import { crc32 } from 'node:zlib';
import type { SnapshotMetadata } from '@raft/base';
import type { IncomingChunk } from '../../consensus/state/effects.js';
import type { SnapshotKey } from '../../disk/keys.js';
import type { ContextWith } from '../shared/shared-parts.js';

interface Staging {
  readonly snapshot: SnapshotMetadata;
  readonly key: SnapshotKey;
  /** The latest term in which the snapshot was offered. */
  term: number;
  offset: number;
  crc: number;
}

export interface SnapshotReceiverParts extends ContextWith<'store'> {
  /** The chunk was stored or ignored: requests the next one at `offset`. */
  onStored(from: string, snapshotIndex: number, offset: number): void;
  /** All chunks are stored, and the checksum matches. */
  onComplete(from: string, snapshot: SnapshotMetadata): void;
}

/** The key under which the bytes of a received snapshot are kept. */
export function receivedKey({ index, term }: Pick<SnapshotMetadata, 'index' | 'term'>): SnapshotKey {
  return { origin: 'received', index, term };
}

/** Maximum chunks queued for a slow or stalled disk. Further ones are dropped, and the sender resends them. */
const maxWaiting = 8;

/** Assembles a snapshot's chunks on disk. One snapshot at a time: the newest that is offered. */
export class SnapshotReceiver {
  private staging: Staging | null = null;
  private queue: Promise<void> = Promise.resolve();
  private waiting = 0;
  private stopped = false;
  /** The index of the last completed snapshot, whose chunks the receiver must no longer touch. */
  private completed = 0;

  constructor(private readonly parts: SnapshotReceiverParts) {}

  receive(chunk: IncomingChunk): void {
    if (this.waiting >= maxWaiting) return;
    this.waiting++;
    this.queue = this.queue
      .then(() => this.accept(chunk))
      .catch((error: unknown) => this.parts.onFailure(error))
      .finally(() => this.waiting--);
  }

  /** Discards a partial snapshot that `commit` has passed, since the rest will never be sent. */
  committed(commit: number): void {
    if (this.staging === null || this.staging.snapshot.index > commit) return;
    const { key, snapshot } = this.staging;
    this.staging = null;
    this.queue = this.queue
      .then(() => (this.stopped ? undefined : this.parts.store.remove(key, snapshot.size)))
      .catch((error: unknown) => this.parts.onFailure(error));
  }

  async stop(): Promise<void> {
    this.stopped = true;
    await this.queue;
  }

  private async accept({ from, request }: IncomingChunk): Promise<void> {
    const { snapshot, offset, data } = request;
    // Duplicate chunks may still be queued after the snapshot is complete.
    if (this.stopped || snapshot.index <= this.completed) return;
    const { store, logger, onStored, onComplete } = this.parts;
    const staging = await this.stagingFor(snapshot, request.term);
    if (staging === null) return;
    if (offset === staging.offset && (data.length > 0 || snapshot.size === 0)) {
      if (data.length > 0) await store.putChunk(staging.key, offset, data);
      staging.offset += data.length;
      staging.crc = crc32(data, staging.crc);
    }
    if (staging.offset < snapshot.size) {
      onStored(from, snapshot.index, staging.offset);
      return;
    }
    this.staging = null;
    if (staging.offset === snapshot.size && staging.crc === snapshot.checksum) {
      this.completed = snapshot.index;
      onComplete(from, snapshot);
      return;
    }
    logger.warn(
      { peer: from, index: snapshot.index },
      'a received snapshot does not match its checksum; requesting it again',
    );
    await store.remove(staging.key, snapshot.size);
    onStored(from, snapshot.index, 0);
  }

  /**
   * Null for a snapshot older than the one being received, unless it comes from a new leader: the new leader may have
   * only the older snapshot, and the rest of the newer snapshot will never be sent.
   */
  private async stagingFor(snapshot: SnapshotMetadata, term: number): Promise<Staging | null> {
    const current = this.staging;
    if (current !== null && isSame(current.snapshot, snapshot)) {
      current.term = Math.max(current.term, term);
      return current;
    }
    if (current !== null && current.term >= term && current.snapshot.index > snapshot.index) return null;
    const key = receivedKey(snapshot);
    await this.parts.store.remove(current?.key ?? key, current?.snapshot.size ?? 0);
    this.staging = { snapshot, key, term, offset: 0, crc: 0 };
    return this.staging;
  }
}

function isSame(a: SnapshotMetadata, b: SnapshotMetadata): boolean {
  return a.index === b.index && a.term === b.term && a.checksum === b.checksum && a.size === b.size;
}
