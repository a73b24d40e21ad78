import { randomInt } from 'node:crypto';

export type Tombstone = readonly [id: string, highest: number];

/** Callers choose the ids, and must not know which of them collide. No result depends on the seed. */
const seed = randomInt(2 ** 31);

export function hashOf(id: string): number {
  let hash = seed;
  for (let at = 0; at < id.length; at++) {
    hash = Math.imul(hash ^ id.charCodeAt(at), 0x9e3779b1);
    hash ^= hash >>> 15;
  }
  return hash >>> 2;
}

/** Tombstones to which none is added any more. They lie outside the heap, in about half the memory of a `Map`. */
export class PackedTombstones {
  /** The ids in Latin-1, as in the log. The id of a row lies between its offset and the next. */
  private readonly ids: Buffer;
  private readonly offsets: Uint32Array;
  private readonly highest: Float64Array;
  private readonly deleted: Uint8Array;
  /** A hash table with linear probing. Each slot holds a row, or -1. */
  private readonly slots: Int32Array;

  constructor(tombstones: ReadonlyMap<string, number>) {
    const { size } = tombstones;
    this.ids = Buffer.from([...tombstones.keys()].join(''), 'latin1');
    this.offsets = new Uint32Array(size + 1);
    this.highest = new Float64Array(size);
    this.deleted = new Uint8Array(size);
    this.slots = new Int32Array(2 * size + 1).fill(-1);
    const { offsets, slots } = this;
    let row = 0;
    for (const [id, highest] of tombstones) {
      offsets[row + 1] = offsets[row]! + id.length;
      this.highest[row] = highest;
      slots[this.slotOf(id, hashOf(id))] = row++;
    }
  }

  get(id: string, hash: number): number | undefined {
    const row = this.slots[this.slotOf(id, hash)]!;
    return row < 0 || this.deleted[row] === 1 ? undefined : this.highest[row];
  }

  delete(id: string, hash: number): void {
    const row = this.slots[this.slotOf(id, hash)]!;
    if (row >= 0) this.deleted[row] = 1;
  }

  /** The tombstones as they are now, in their original order. */
  capture(): Iterable<Tombstone> {
    const { ids, offsets, highest } = this;
    const deleted = this.deleted.slice();
    return {
      *[Symbol.iterator]() {
        // Decoding each id alone would be most of the time that a snapshot spends on tombstones.
        const text = ids.toString('latin1');
        for (let row = 0; row < deleted.length; row++) {
          if (deleted[row] === 0) yield [text.slice(offsets[row], offsets[row + 1]), highest[row]!];
        }
      },
    };
  }

  /** The slot that holds `id`, or else the free one in which it belongs. */
  private slotOf(id: string, hash: number): number {
    const { slots } = this;
    let slot = hash % slots.length;
    while (slots[slot]! >= 0 && !this.hasId(slots[slot]!, id)) slot = (slot + 1) % slots.length;
    return slot;
  }

  private hasId(row: number, id: string): boolean {
    const start = this.offsets[row]!;
    if (this.offsets[row + 1]! - start !== id.length) return false;
    // Ids often share a prefix, so the comparison begins at the end.
    for (let at = id.length - 1; at >= 0; at--) if (this.ids[start + at] !== id.charCodeAt(at)) return false;
    return true;
  }
}
