import { access, holesIn } from '../values/containers.js';
import { isObject } from '../values/kinds.js';
import { type ArrayDraft, Draft, viewOf } from './draft.js';

/** Stands for a deleted item in `ListDraft.values`. */
export const hole = Symbol('hole');

const indexesOf = (list: readonly unknown[]): Iterable<number> => access.array.keys(list) as Iterable<number>;

/**
 * The changes to an array. The handler sees `front`, then the items of `base` from `from` up to `to`, and then `back`. So
 * adding or removing an item at either end moves no others.
 */
export class ListDraft extends Draft<unknown[]> implements ArrayDraft {
  /** Invariant: the range only shrinks. */
  from = 0;
  to: number = this.base.length;
  front: unknown[] = [];
  back: unknown[] = [];
  /** By index of `base`, the value that was assigned, or the draft or copy of the stored one. Ignored outside the range. */
  #values: Map<number, unknown> | undefined;

  get length(): number {
    return this.#backAt + this.back.length;
  }

  /** How far the items of the range have moved. */
  get offset(): number {
    return this.front.length - this.from;
  }

  override get addedHoles(): number {
    return holesIn(this.front) + holesIn(this.back);
  }

  get #backAt(): number {
    return this.to + this.offset;
  }

  has(index: number): boolean {
    if (index < this.front.length) return index in this.front;
    return index < this.#backAt ? this.#peek(index - this.offset) !== hole : index - this.#backAt in this.back;
  }

  get(index: number): unknown {
    if (index < this.front.length) return this.front[index];
    if (index >= this.#backAt) return this.back[index - this.#backAt];
    const at = index - this.offset;
    const item = this.#peek(at);
    if (item === hole) return undefined;
    if (!isObject(item) || item !== this.base[at]) return viewOf(item);
    const standIn = this.scope.standInFor(item, this, index);
    this.#assign(at, standIn);
    return viewOf(standIn);
  }

  set(index: number, value: unknown): void {
    this.noteWrite();
    if (index < this.front.length) this.front[index] = value;
    else if (index >= this.#backAt) this.back[index - this.#backAt] = value;
    else this.#assign(index - this.offset, value);
  }

  deleteItem(index: number): void {
    this.noteWrite();
    if (index < this.front.length) delete this.front[index];
    else if (index >= this.#backAt) delete this.back[index - this.#backAt];
    else this.#assign(index - this.offset, hole);
  }

  resize(length: number): void {
    this.noteWrite();
    this.back.length = Math.max(0, length - this.#backAt);
    this.to = Math.max(this.from, Math.min(this.to, length - this.offset));
    this.front.length = Math.min(this.front.length, length);
  }

  /** Like the method of an array, for a `start` and a `count` within the length. It moves the shorter side. */
  splice(start: number, count: number, items: readonly unknown[]): unknown[] {
    this.noteWrite();
    const end = start + count;
    if (start >= this.front.length && this.#backAt - start < end - this.front.length + 1) {
      this.#extendBack(start);
      return this.back.splice(start - this.#backAt, count, ...items);
    }
    this.#extendFront(end);
    return this.front.splice(start, count, ...items);
  }

  keys(): number[] {
    const indexes: number[] = [];
    this.forEachEntry((index) => indexes.push(index));
    return indexes;
  }

  forEachEntry(visit: (index: number, value: unknown) => void): void {
    const { front, back, base, from, to, offset } = this;
    for (const index of indexesOf(front)) visit(index, front[index]);
    for (const at of indexesOf(base)) {
      const item = at >= from && at < to ? this.#peek(at) : hole;
      if (item !== hole) visit(at + offset, item);
    }
    for (const [at, item] of this.#values ?? []) {
      if (at >= from && at < to && item !== hole && !(at in base)) visit(at + offset, item);
    }
    for (const index of indexesOf(back)) visit(index + to + offset, back[index]);
  }

  forEachTouched(visit: (index: number, value: unknown) => void): void {
    const { front, back, offset } = this;
    for (const index of indexesOf(front)) visit(index, front[index]);
    this.forEachInRange((at, item) => item !== hole && visit(at + offset, item));
    for (const index of indexesOf(back)) visit(index + this.#backAt, back[index]);
  }

  /** Visits the items of the range that may differ from those of `base`, by their index there. */
  forEachInRange(visit: (at: number, item: unknown) => void): void {
    this.#values?.forEach((item, at) => {
      if (at >= this.from && at < this.to) visit(at, item);
    });
  }

  #extendFront(end: number): void {
    if (end <= this.front.length) return;
    const fromBack = Math.max(0, end - this.#backAt);
    const moved = this.#slice(this.front.length, end);
    this.from += moved.length - fromBack;
    this.front = this.front.concat(moved);
    this.back.splice(0, fromBack);
  }

  #extendBack(start: number): void {
    if (start >= this.#backAt) return;
    const moved = this.#slice(start, this.#backAt);
    this.to -= moved.length;
    this.back = moved.concat(this.back);
  }

  #slice(start: number, end: number): unknown[] {
    const items = new Array<unknown>(end - start);
    for (let index = start; index < end; index++) if (this.has(index)) items[index - start] = this.get(index);
    return items;
  }

  #peek(at: number): unknown {
    if (this.#values?.has(at) === true) return this.#values.get(at);
    return at in this.base ? this.base[at] : hole;
  }

  #assign(at: number, item: unknown): void {
    this.#values ??= new Map();
    this.#values.set(at, item);
  }
}
