import type { EntryBlock } from '@raft/base';
import { rewriteOps } from '../../disk/durable-log.js';
import { isCorruption, lostEntry } from '../../disk/record.js';
import { type EntryRange, inspectLog } from '../../disk/verify-log.js';
import type { LogPosition } from '../../log/terms.js';
import type { ContextWith } from '../shared/shared-parts.js';
import { cutAt, type NoEntries, type PeerFetch } from './peer-fetch.js';

export interface LogRepairParts extends ContextWith<'durable'> {
  /** Replaces the log up to `index` by a snapshot. False if not all of it is applied. */
  cover(index: number): Promise<boolean>;
}

/**
 * Reads the stored log while the node runs, and repairs a corrupt record on the way: from memory, from a peer, or by
 * taking a snapshot. The node does not participate during a repair.
 */
export class LogRepair {
  private working: Promise<void> = Promise.resolve();
  private stopped = false;

  constructor(
    private readonly parts: LogRepairParts,
    private readonly others: PeerFetch,
  ) {}

  /** Like `DurableLog.read`. */
  async read(from: number, maxEntries: number, maxBytes: number): Promise<EntryBlock[]> {
    const { durable, replica } = this.parts;
    for (let before = 0; ;) {
      try {
        const blocks = await durable.read(from, maxEntries, maxBytes, replica.log.sizes);
        if (blocks.length > 0 || !this.shouldHold(from)) return blocks;
      } catch (error) {
        if (!isCorruption(error)) throw error;
      }
      const damaged = await this.inspectFrom(from);
      // A snapshot has replaced the entries.
      if (from < replica.log.firstIndex || from <= replica.compactableTo) return [];
      // Read one last time if no record is corrupt (another reader has had it repaired), or if the same record is
      // corrupt again (rewriting it does not help).
      if (damaged === null || damaged === before) return durable.read(from, maxEntries, maxBytes, replica.log.sizes);
      before = damaged;
    }
  }

  /**
   * Whether the disk should have this entry: it was written, and is still needed. If a read then finds nothing, the
   * entry's record is missing.
   */
  private shouldHold(index: number): boolean {
    const { log, writes, compactableTo } = this.parts.replica;
    return index >= log.firstIndex && index > compactableTo && index <= writes.durableIndex;
  }

  /** Rewrites the first corrupt record from this entry on. Does nothing if it is intact or compactable. */
  repair(from: number): Promise<void> {
    const work = this.working.then(() => this.repairNow(from));
    this.working = work.catch(() => {});
    return work;
  }

  /**
   * When a truncation falls inside a corrupt record, gets the entries to keep from memory or from peers; null if they
   * are unavailable. Votes and acknowledgements wait until the truncation is written.
   */
  async salvage({ first, last }: EntryRange): Promise<readonly EntryBlock[] | null> {
    const { replica, logger } = this.parts;
    logger.error({ first, last }, 'a log record is corrupt; rewriting the entries that remain');
    const start = Math.max(first, replica.log.firstIndex);
    const blocks = this.fromMemory(start, last) ?? (await this.fromOthers(start, last));
    if (typeof blocks === 'string') return null;
    // After a further truncation, these entries would belong to a different log than the one being written.
    return replica.writes.durableIndex >= last ? blocks : null;
  }

  async stop(): Promise<void> {
    this.stopped = true;
    await this.working;
  }

  /** Repairs the first corrupt record and returns its first index; null if there is none. */
  private async inspectFrom(from: number): Promise<number | null> {
    const { replica, storage } = this.parts;
    const end = replica.writes.durableIndex;
    for (let next = from; next <= end;) {
      const { next: after, damaged } = await inspectLog(storage, next, end);
      if (damaged !== null) {
        await this.repair(damaged.first);
        return damaged.first;
      }
      next = after;
    }
    return null;
  }

  private async repairNow(from: number): Promise<void> {
    const { replica, storage, logger } = this.parts;
    const { log, writes, compactableTo } = replica;
    replica.repairing = true;
    try {
      // Check the record again, because a concurrent write may have made it look corrupt. While `repairing` is set, the
      // durable entries do not change.
      const start = Math.max(from, log.firstIndex, compactableTo + 1);
      const { damaged } = await inspectLog(storage, start, writes.durableIndex);
      if (damaged === null) return;
      const { first, last } = damaged;
      logger.error({ first, last }, 'a log record is corrupt; rewriting it');
      await this.replace(damaged);
    } finally {
      replica.repairing = false;
    }
  }

  /**
   * Replaces a corrupt range from memory, from a peer, or by a snapshot. Retries until a peer responds, because a node
   * that reaches no peer loses nothing by waiting.
   */
  private async replace({ first, last }: EntryRange): Promise<void> {
    const { storage, cover } = this.parts;
    for (;;) {
      const blocks = this.fromMemory(first, last) ?? (await this.fromOthers(first, last));
      if (typeof blocks !== 'string') return this.write({ first, last }, blocks);
      if (await cover(last)) return;
      if (blocks === 'missing' || this.stopped) throw lostEntry(storage, first);
    }
  }

  private fromMemory(first: number, last: number): readonly EntryBlock[] | null {
    const held = this.parts.replica.log.cache.from(first, Number.POSITIVE_INFINITY, Number.POSITIVE_INFINITY);
    return held === undefined || held.at(-1)!.lastIndex < last ? null : cutAt(held, last);
  }

  private async fromOthers(first: number, last: number): Promise<readonly EntryBlock[] | NoEntries> {
    const { log } = this.parts.replica;
    const positionOf = (index: number): LogPosition => ({ index, term: log.termAt(index) ?? 0 });
    const blocks: EntryBlock[] = [];
    for (let after = first - 1; after < last; after = blocks.at(-1)!.lastIndex) {
      const answer = await this.others.ask(positionOf(after), positionOf(last));
      if (typeof answer === 'string') return answer;
      blocks.push(...answer);
    }
    return blocks;
  }

  /**
   * Stores the repaired entries, but only if the in-memory log still has them. Storage writes are ordered, so a later
   * change of the log overwrites this one.
   */
  private async write({ first, last }: EntryRange, blocks: readonly EntryBlock[]): Promise<void> {
    const { replica, storage } = this.parts;
    const isWanted = blocks.every(({ firstIndex, term }) => replica.log.matches(firstIndex, term));
    if (!isWanted || replica.log.start.index >= first) return;
    await storage.batch(rewriteOps({ first, last }, blocks), { sync: true });
  }
}
