import { RaftError } from '@raft/base';
import type { StoredSnapshot } from '../../disk/snapshot-store.js';
import type { Applier } from '../apply/applier.js';
import type { ContextWith } from '../shared/shared-parts.js';
import type { SnapshotReaders } from './readers.js';
import type { SnapshotSender } from './sender.js';
import { noStateYet, retryAfterMs, type Snapshotter } from './snapshotter.js';

export interface CopiesParts extends ContextWith<'driver' | 'store'> {
  readonly snapshotter: Pick<Snapshotter, 'exclusive' | 'writeChunks' | 'metadata'>;
  readonly applier: Pick<Applier<unknown, unknown, unknown, unknown>, 'capture'>;
  readonly readers: SnapshotReaders;
  readonly sender: Pick<SnapshotSender, 'start'>;
  /** Resolves when the snapshots without a reader have been removed. Rejects if a copy is known not to fit. */
  makeRoom(): Promise<void>;
  /** Returns false if the log lacks entries that `peer` needs. */
  sendLogInstead(peer: string): boolean;
}

/** How long a copy without a reader is kept, for a send that resumes and for further members. */
const keepMs = 60_000;

/**
 * Makes temporary copies of the whole state for other members and backups, in the format of an ordinary snapshot. A
 * node needs them if its own snapshots are checkpoints, which lack the state machine's bytes. Making a copy needs no
 * new log entry, because the member that waits for the copy may be needed to commit one. No stored record refers to a
 * copy, so a restart removes it.
 */
export class Copies {
  /** The newest copy. This class counts as one of its readers. */
  private current: StoredSnapshot | null = null;
  private usedAt = 0;
  private making: Promise<void> | null = null;
  private made = 0;

  constructor(private readonly parts: CopiesParts) {}

  /**
   * Returns a copy that covers `index`, which must be applied. The caller is counted as a reader of the copy, and must
   * release it with `readers.leave`.
   */
  async read(index: number): Promise<StoredSnapshot> {
    const { snapshotter, readers, clock } = this.parts;
    while (this.current === null || this.current.metadata.index < index) {
      this.making ??= snapshotter
        .exclusive(() => this.make(), 'copy')
        .finally(() => {
          this.making = null;
        });
      await this.making;
    }
    this.usedAt = clock.now();
    readers.add(this.current);
    return this.current;
  }

  /** Sends `peer` a copy that is recent enough for the log to have all entries after it. */
  async send(peer: string): Promise<void> {
    const { replica, driver, clock, sender, readers, sendLogInstead } = this.parts;
    const { leadership, log, compactableTo } = replica;
    const whileLeader = (change: () => void): void => {
      if (replica.leadership === leadership) driver.input(change);
    };
    try {
      const copy = await this.read(Math.max(log.start.index, compactableTo));
      whileLeader(() => replica.snapshotChosen(peer, copy.metadata.index) && sender.start(peer, copy));
      readers.leave(copy);
    } catch {
      // The snapshotter has reported the failure.
      whileLeader(() => {
        if (sendLogInstead(peer)) return;
        clock.setTimer(() => whileLeader(() => replica.snapshotFailed(peer, driver.time())), retryAfterMs);
      });
    }
  }

  /** The next reader gets a new copy instead of this one. */
  corrupt(copy: StoredSnapshot): void {
    this.parts.logger.error({ index: copy.metadata.index }, 'a copy of the state is corrupt, and is discarded');
    if (copy === this.current) this.drop();
  }

  /** Removes a copy that is no longer used. Call it on every tick. */
  poll(): void {
    const { readers, clock } = this.parts;
    if (this.current === null) return;
    if (readers.count(this.current) > 1) this.usedAt = clock.now();
    else if (clock.now() - this.usedAt >= keepMs) this.drop();
  }

  private drop(): void {
    if (this.current !== null) this.parts.readers.leave(this.current);
    this.current = null;
  }

  private async make(): Promise<void> {
    const { applier, snapshotter, store, replica, readers, emitter, clock, makeRoom } = this.parts;
    // The new copy reuses the space of the old one.
    this.drop();
    await makeRoom();
    const startedAt = clock.now();
    const capture = await applier.capture((applied) => applied > 0);
    if (capture === null) throw noStateYet();
    const { index, term } = capture;
    emitter.emit('snapshot.started', { index });
    // A corrupt copy at this index may still have a reader, so the key has a serial number in place of the term.
    const key = { origin: 'copy', index, term: ++this.made } as const;
    const { size, checksum } = await snapshotter.writeChunks(key, capture);
    if ((replica.log.snapshot?.index ?? 0) > index) {
      // A newer snapshot from the leader is replacing the state. That closes the captured stream, so the copy may be
      // incomplete.
      await store.remove(key, size);
      throw new RaftError('RAFT_SNAPSHOT_FAILED', "the leader's snapshot has replaced the state meanwhile: try again");
    }
    this.current = { key, metadata: snapshotter.metadata(capture, size, checksum) };
    this.usedAt = clock.now();
    readers.add(this.current);
    emitter.emit('snapshot.completed', { index, term, bytes: size, durationMs: this.usedAt - startedAt });
  }
}
