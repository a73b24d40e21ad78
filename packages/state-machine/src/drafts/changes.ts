/**
 * What a command does to each stored object that changes at any depth.
 *
 * These are classes, like `Place`, because V8 allocates the objects of a literal in its old space once a large command has
 * kept many of them alive. They would then keep each later command's drafts alive, which triples its cost.
 */
import { types } from 'node:util';
import { access } from '../values/containers.js';
import type { ContainerKind, Leaf } from '../values/kinds.js';
import { hole, type ListDraft } from './list-draft.js';

export type Change = LeafChange | KeyedChange | ListChange;

/** The stack limits the number of a call's arguments. */
const maxArguments = 10_000;

export class LeafChange {
  readonly kind = 'leaf';
  readonly #copy: Leaf;

  constructor(
    readonly target: Leaf,
    copy: Leaf,
  ) {
    this.#copy = copy;
  }

  get isWritten(): boolean {
    const { target } = this;
    if (types.isDate(target)) return !Object.is(this.#time, target.getTime());
    const bytes = this.#copy as Uint8Array;
    // Bytes whose memory the handler has transferred away are empty.
    return bytes.length === target.length && Buffer.compare(bytes, target) !== 0;
  }

  write(): void {
    if (types.isDate(this.target)) this.target.setTime(this.#time);
    else this.target.set(this.#copy as Uint8Array);
  }

  get #time(): number {
    return Date.prototype.getTime.call(this.#copy);
  }
}

export class KeyedChange {
  /** The keys of the entries that are added, removed or changed at any depth. */
  readonly keys: Set<unknown>;
  readonly #removed: ReadonlySet<unknown> | undefined;
  #assigned: Map<unknown, unknown> | undefined;

  constructor(
    readonly target: object,
    readonly kind: Exclude<ContainerKind, 'array'>,
    removed: ReadonlySet<unknown> | undefined,
  ) {
    this.#removed = removed;
    this.keys = new Set(removed);
  }

  /** False if only members change. */
  get isWritten(): boolean {
    return this.#removed !== undefined || this.#assigned !== undefined;
  }

  assign(key: unknown, value: unknown): void {
    this.keys.add(key);
    this.#assigned ??= new Map();
    this.#assigned.set(key, value);
  }

  write(): void {
    const entries = access[this.kind];
    this.#removed?.forEach((key) => void entries.delete(this.target, key));
    this.#assigned?.forEach((value, key) => void entries.set(this.target, key, value));
  }
}

/** The array becomes `front`, its own items from `from` up to `to`, and `back`, as in `ListDraft`. */
export class ListChange {
  readonly kind = 'array';
  readonly target: unknown[];
  readonly from: number;
  readonly to: number;
  readonly offset: number;
  /** The indexes of the items of the range that change at any depth, before they move by `offset`. */
  readonly indexes: number[] = [];
  readonly #front: readonly unknown[];
  readonly #back: readonly unknown[];
  #assigned: Map<number, unknown> | undefined;

  constructor({ base, from, to, offset }: ListDraft, front: readonly unknown[], back: readonly unknown[]) {
    this.target = base;
    this.from = from;
    this.to = to;
    this.offset = offset;
    this.#front = front;
    this.#back = back;
  }

  /** False if only items change. */
  get isWritten(): boolean {
    const isShortened = this.to - this.from < this.target.length;
    return isShortened || this.#front.length + this.#back.length > 0 || this.#assigned !== undefined;
  }

  assign(at: number, item: unknown): void {
    this.indexes.push(at);
    this.#assigned ??= new Map();
    this.#assigned.set(at, item);
  }

  /** The items that stay are moved by the engine, which is far faster than a loop. */
  write(): void {
    const { target, offset } = this;
    const front = this.#front;
    target.length = this.to;
    this.#assigned?.forEach((item, at) => void this.#put(at, item));
    if (offset < 0) target.splice(0, -offset);
    for (let lacking = offset; lacking > 0; lacking -= maxArguments) {
      target.unshift(...new Array(Math.min(lacking, maxArguments)));
    }
    for (let index = 0; index < front.length; index++) this.#put(index, index in front ? front[index] : hole);
    const backAt = target.length;
    this.#back.forEach((item, index) => void this.#put(backAt + index, item));
    target.length = backAt + this.#back.length;
  }

  #put(index: number, item: unknown): void {
    if (item === hole) delete this.target[index];
    else this.target[index] = item;
  }
}
