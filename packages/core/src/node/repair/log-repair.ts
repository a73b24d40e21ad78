import type { Replica } from '../../consensus/replica.js';
import type { EntryBlock } from '../../contracts/entry-block.js';
import type { Logger } from '../../contracts/logger.js';
import type { Storage } from '../../contracts/storage.js';
import { type DurableLog, rewriteOps } from '../../disk/durable-log.js';
import { isDamage, lostEntry } from '../../disk/record.js';
import { type EntryRange, inspectLog } from '../../disk/verify-log.js';
import type { LogPosition } from '../../log/terms.js';
import { cutAt, type NoEntries, type OthersEntries } from './peer-fetch.js';

export interface LogRepairParts {
  readonly replica: Replica;
  readonly durable: DurableLog;
  readonly options: { readonly storage: Storage; readonly logger: Logger };
  /** Replaces the log up to `index` by a snapshot. False when not all of it is applied. */
  cover(index: number): Promise<boolean>;
}

/**
 * The log on the disk, for those who read it while the node runs. A damaged record is written again before it is missed:
 * from memory, from the other members, or as part of a snapshot. Until that is done, the node takes no part.
 */
export class LogRepair {
  private working: Promise<void> = Promise.resolve();
  private stopped = false;

  constructor(
    private readonly parts: LogRepairParts,
    private readonly others: OthersEntries,
  ) {}

  /** Like `DurableLog.read`. */
  async read(from: number, maxEntries: number, maxBytes: number): Promise<EntryBlock[]> {
    const { durable, replica } = this.parts;
    for (let before = 0; ; ) {
      try {
        const blocks = await durable.read(from, maxEntries, maxBytes);
        if (blocks.length > 0 || !this.shouldHold(from)) return blocks;
      } catch (error) {
        if (!isDamage(error)) throw error;
      }
      const damaged = await this.inspectFrom(from);
      // A snapshot has taken their place.
      if (from < replica.log.firstIndex || from <= replica.compactableTo) return [];
      // It was made good for somebody else meanwhile, or writing it again does not help.
      if (damaged === null || damaged === before) return durable.read(from, maxEntries, maxBytes);
      before = damaged;
    }
  }

  /** Whether the entry was written and is still needed: if it is not on the disk, its record is missing. */
  private shouldHold(index: number): boolean {
    const { log, writes, compactableTo } = this.parts.replica;
    return index >= log.firstIndex && index > compactableTo && index <= writes.durableIndex;
  }

  /** Writes the first damaged record from this entry on again; nothing happens when it is whole or no longer wanted. */
  makeGood(from: number): Promise<void> {
    const work = this.working.then(() => this.makeGoodNow(from));
    this.working = work.catch(() => {});
    return work;
  }

  /** The entries that a truncation keeps of a damaged record. Votes and acknowledgements wait for that write. */
  async salvage({ first, last }: EntryRange): Promise<readonly EntryBlock[] | null> {
    const { replica, options } = this.parts;
    options.logger.error({ first, last }, 'a log record is corrupt; rewriting the entries that remain');
    const start = Math.max(first, replica.log.firstIndex);
    const blocks = this.fromMemory(start, last) ?? (await this.fromOthers(start, last));
    if (typeof blocks === 'string') return null;
    // After a further truncation these would be the entries of another log than the one that is being written.
    return replica.writes.durableIndex >= last ? blocks : null;
  }

  async stop(): Promise<void> {
    this.stopped = true;
    await this.working;
  }

  /** Makes the first damaged record good, and gives its first entry; null when there is none. */
  private async inspectFrom(from: number): Promise<number | null> {
    const { replica, options } = this.parts;
    const end = replica.writes.durableIndex;
    for (let next = from; next <= end; ) {
      const { next: after, damaged } = await inspectLog(options.storage, next, end);
      if (damaged !== null) {
        await this.makeGood(damaged.first);
        return damaged.first;
      }
      next = after;
    }
    return null;
  }

  private async makeGoodNow(from: number): Promise<void> {
    const { replica, options } = this.parts;
    const { log, writes, compactableTo } = replica;
    replica.repairing = true;
    try {
      // What looked damaged may have been in the middle of a change. From here on the entries that are durable stay.
      const start = Math.max(from, log.firstIndex, compactableTo + 1);
      const { damaged } = await inspectLog(options.storage, start, writes.durableIndex);
      if (damaged === null) return;
      const { first, last } = damaged;
      options.logger.error({ first, last }, 'a log record is corrupt; rewriting it');
      await this.replace(damaged);
    } finally {
      replica.repairing = false;
    }
  }

  /** A node that reaches nobody loses nothing by waiting: it asks until somebody answers. */
  private async replace({ first, last }: EntryRange): Promise<void> {
    const { options, cover } = this.parts;
    for (;;) {
      const blocks = this.fromMemory(first, last) ?? (await this.fromOthers(first, last));
      if (typeof blocks !== 'string') return this.write({ first, last }, blocks);
      if (await cover(last)) return;
      if (blocks === 'missing' || this.stopped) throw lostEntry(options.storage, first);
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

  /** Only while the log in memory still has these very entries: what is issued later takes effect later. */
  private async write({ first, last }: EntryRange, blocks: readonly EntryBlock[]): Promise<void> {
    const { replica, options } = this.parts;
    const isWanted = blocks.every(({ firstIndex, term }) => replica.log.matches(firstIndex, term));
    if (!isWanted || replica.log.start.index >= first) return;
    await options.storage.batch(rewriteOps({ first, last }, blocks), { sync: true });
  }
}
