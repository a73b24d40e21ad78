/**
 * The ids of ended sessions are stored and dropped in groups of this size, called generations. Like `maxGenerations`,
 * the size affects how the log is applied, and must be the same on every node.
 */
const generationSize = 50_000;
/**
 * With more generations than this, no new session can be opened. This many take about 100 MiB of memory if the ids are
 * UUIDs.
 */
const maxGenerations = 20;

type Tombstone = readonly [id: string, highest: number];

interface Generation {
  readonly ids: Map<string, number>;
  /** Cluster time until which this generation must be kept; 0 when it holds no session that ended early. */
  keepUntil: number;
}

/**
 * Tombstones of the sessions that have ended, with the highest sequence number of each, so that a late retry is not
 * applied a second time: neither by opening a new session, nor in one that was opened again under the same id.
 *
 * The last 50,000 are always kept. A tombstone with a `keepUntil` also stays until that time.
 */
export class Tombstones {
  /** The generations of tombstones, oldest first. There are always at least two. */
  private readonly list: Generation[];

  constructor(generations: readonly (readonly Tombstone[])[] = [[], []], keptUntil: readonly number[] = []) {
    this.list = generations.map((ids, i) => ({ ids: new Map(ids), keepUntil: keptUntil[i] ?? 0 }));
  }

  /** The tombstones of each generation. Pass them and `keptUntil` to the constructor to make a copy. */
  get generations(): readonly (readonly Tombstone[])[] {
    return this.list.map(({ ids }) => [...ids]);
  }

  get keptUntil(): readonly number[] {
    return this.list.map(({ keepUntil }) => keepUntil);
  }

  /** No session may be opened until the oldest generation expires. */
  get isFull(): boolean {
    return this.list.length > maxGenerations;
  }

  /** The highest sequence number that the ended session `id` had used; undefined if it has no tombstone. */
  highestOf(id: string): number | undefined {
    for (let i = this.list.length - 1; i >= 0; i--) {
      const highest = this.list[i]!.ids.get(id);
      if (highest !== undefined) return highest;
    }
    return undefined;
  }

  add(id: string, highest: number, time = 0, keepUntil = 0): void {
    if (this.list.at(-1)!.ids.size >= generationSize) {
      this.list.push({ ids: new Map(), keepUntil: 0 });
      this.expire(time);
    }
    const recent = this.list.at(-1)!;
    recent.ids.set(id, highest);
    recent.keepUntil = Math.max(recent.keepUntil, keepUntil);
  }

  /** Drops the generations that need not stay at this cluster time. */
  expire(time: number): void {
    while (this.list.length > 2 && this.list[0]!.keepUntil <= time) this.list.shift();
  }

  postpone(ms: number): void {
    for (const generation of this.list) if (generation.keepUntil > 0) generation.keepUntil += ms;
  }

  delete(id: string): void {
    for (const { ids } of this.list) ids.delete(id);
  }
}
