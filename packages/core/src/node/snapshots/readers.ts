import type { StoredSnapshot } from '../../disk/snapshot-store.js';

export interface SnapshotReadersParts {
  latest(): StoredSnapshot | null;
  remove(snapshot: StoredSnapshot): void;
}

/** Reference counts of snapshots. A replaced snapshot stays on disk until its last reader has finished. */
export class SnapshotReaders {
  private readonly readers = new Map<StoredSnapshot, number>();

  constructor(private readonly parts: SnapshotReadersParts) {}

  has(snapshot: StoredSnapshot): boolean {
    return this.readers.has(snapshot);
  }

  count(snapshot: StoredSnapshot): number {
    return this.readers.get(snapshot) ?? 0;
  }

  add(snapshot: StoredSnapshot): void {
    this.readers.set(snapshot, this.count(snapshot) + 1);
  }

  leave(snapshot: StoredSnapshot): void {
    const left = this.readers.get(snapshot)! - 1;
    if (left > 0) {
      this.readers.set(snapshot, left);
      return;
    }
    this.readers.delete(snapshot);
    if (snapshot !== this.parts.latest()) this.parts.remove(snapshot);
  }
}
