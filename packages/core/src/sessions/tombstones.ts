import { hashOf, PackedTombstones, type Tombstone } from './packed-tombstones.js';

/**
 * The ids of ended sessions are stored and dropped in groups of this size, called generations. Like `maxGenerations`,
 * the size affects how the log is applied, and must be the same on every node.
 */
const generationSize = 50_000;
/**
 * With more generations than this, no new session can be opened. This many take about 55 MiB of memory if the ids are
 * UUIDs.
 */
const maxGenerations = 20;

/**
 * Tombstones of the sessions that have ended, with the highest sequence number of each, so that a late retry is not
 * applied a second time: neither by opening a new session, nor in one that was opened again under the same id.
 *
 * The last 50,000 are always kept. A tombstone with a `keepUntil` also stays until that time.
 */
export class Tombstones {
  /** The generations before the newest, oldest first. There is always at least one. */
  private readonly older: PackedTombstones[] = [];
  private newest = new Map<string, number>();
  /** For each generation, the cluster time until which it must be kept; 0 if it holds no session that ended early. */
  private times: number[] = [];

  constructor(generations: readonly Iterable<Tombstone>[] = [[], []]) {
    for (const generation of generations) this.addGeneration(new Map(generation));
  }

  /** Captures the tombstones of each generation. To make a copy, pass them to the constructor, and set `keptUntil`. */
  get generations(): readonly Iterable<Tombstone>[] {
    const ids = [...this.newest.keys()];
    const highest = [...this.newest.values()];
    const newest: Iterable<Tombstone> = {
      *[Symbol.iterator]() {
        for (const [i, id] of ids.entries()) yield [id, highest[i]!];
      },
    };
    return [...this.older.map((generation) => generation.capture()), newest];
  }

  get keptUntil(): readonly number[] {
    return [...this.times];
  }

  set keptUntil(times: readonly number[]) {
    this.times = this.times.map((_, i) => times[i] ?? 0);
  }

  /** No session may be opened until the oldest generation expires. */
  get isFull(): boolean {
    return this.times.length > maxGenerations;
  }

  /** The highest sequence number that the ended session `id` had used; undefined if it has no tombstone. */
  highestOf(id: string): number | undefined {
    const hash = hashOf(id);
    let highest = this.newest.get(id);
    for (let i = this.older.length - 1; i >= 0 && highest === undefined; i--) highest = this.older[i]!.get(id, hash);
    return highest;
  }

  add(id: string, highest: number, time = 0, keepUntil = 0): void {
    if (this.newest.size >= generationSize) {
      this.addGeneration(new Map());
      this.expire(time);
    }
    this.newest.set(id, highest);
    this.times[this.older.length] = Math.max(this.times.at(-1)!, keepUntil);
  }

  addGeneration(tombstones: Map<string, number>): void {
    if (this.times.length > 0) this.older.push(new PackedTombstones(this.newest));
    this.newest = tombstones;
    this.times.push(0);
  }

  /** Drops the generations that need not stay at this cluster time. */
  expire(time: number): void {
    while (this.times.length > 2 && this.times[0]! <= time) {
      this.times.shift();
      this.older.shift();
    }
  }

  postpone(ms: number): void {
    this.times = this.times.map((time) => (time > 0 ? time + ms : time));
  }

  delete(id: string): void {
    const hash = hashOf(id);
    this.newest.delete(id);
    for (const generation of this.older) generation.delete(id, hash);
  }
}
