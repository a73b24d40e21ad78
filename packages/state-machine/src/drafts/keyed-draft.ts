import type { Visit } from '../values/containers.js';
import { isObject } from '../values/kinds.js';
import { unsupported } from '../values/problem.js';
import { Draft, viewOf } from './draft.js';

/** A loop over a map may visit this many keys that it has added, and one more for each key that the map had. */
const maxAddedInLoop = 10_000;

/** The changes to an object, a map or a set. The tables are made on first use, because most drafts are only read. */
export class KeyedDraft extends Draft {
  isWritten = false;
  /** Unlike `isWritten`, also true if the handler has assigned the value that was there. */
  isAssigned = false;
  /** By key of `base`, the value that was assigned, or the draft or copy of the stored one. */
  values: Map<unknown, unknown> | undefined;
  /** Keys of `base` that were deleted. One that is set again is also in `added`, which moves it to the end. */
  removed: Set<unknown> | undefined;
  added: Map<unknown, unknown> | undefined;
  /** By key of `base` that is an object, its draft or copy. */
  keyViews: Map<unknown, object> | undefined;

  /** The keys of `base` that `#keysLeft` has read, the source of the others, and how many at the start are removed. */
  #listed: { readonly keys: unknown[]; readonly rest: Iterator<unknown>; skipped: number } | undefined;

  /** The size of a map or set. */
  get size(): number {
    return (this.base as Set<unknown>).size - (this.removed?.size ?? 0) + (this.added?.size ?? 0);
  }

  has(given: unknown): boolean {
    return this.added?.has(given) === true || this.#isStored(this.#storedKey(given));
  }

  get(given: unknown): unknown {
    if (this.added?.has(given) === true) return this.added.get(given);
    const key = this.#storedKey(given);
    if (this.values?.has(key) === true) return viewOf(this.values.get(key));
    if (!this.#isStored(key)) return undefined;
    const stored = this.access.get(this.base, key);
    if (!isObject(stored)) return stored;
    const standIn = this.scope.standInFor(stored, this, key);
    this.values ??= new Map();
    this.values.set(key, standIn);
    return viewOf(standIn);
  }

  set(given: unknown, value: unknown): void {
    this.noteWrite();
    this.isAssigned = true;
    const key = this.#storedKey(given);
    if (this.added?.has(given) === true || !this.#isStored(key)) {
      this.added ??= new Map();
      this.added.set(given, value);
    } else {
      if (Object.is(value, viewOf(this.#peek(key)))) return;
      this.values ??= new Map();
      this.values.set(key, value);
    }
    this.isWritten = true;
  }

  delete(given: unknown): boolean {
    this.noteWrite();
    if (this.added?.delete(given) === true) return true;
    const key = this.#storedKey(given);
    if (!this.#isStored(key)) return false;
    this.removed ??= new Set();
    this.removed.add(key);
    this.values?.delete(key);
    this.keyViews?.delete(key);
    this.isWritten = true;
    return true;
  }

  /** Like the iterator of a `Map`, it follows the changes that are made meanwhile. */
  *keys(): Generator<unknown> {
    const stored = this.removed === undefined ? this.access.keys(this.base) : this.#keysLeft();
    for (const key of stored) if (this.removed?.has(key) !== true) yield this.viewOfKey(key);
    if (this.added !== undefined) yield* this.added.keys();
  }

  /** The keys that a loop of the handler visits. */
  keysOfLoop(): Iterator<unknown> {
    return this.kind === 'map' ? this.#keysUpTo(2 * this.size + maxAddedInLoop) : this.keys();
  }

  /** On a plain `Map`, a loop that renames every key never ends, and so would block every member for good. */
  *#keysUpTo(most: number): Generator<unknown> {
    let count = 0;
    for (const key of this.keys()) {
      if (++count > most) {
        throw unsupported(this.path, 'has a loop that keeps visiting the keys that it adds', 'loop over [...map]');
      }
      yield key;
    }
  }

  viewOfKey(key: unknown): unknown {
    if (!isObject(key)) return key;
    this.keyViews ??= new Map();
    if (!this.keyViews.has(key)) this.keyViews.set(key, this.scope.standInFor(key, this, key));
    return viewOf(this.keyViews.get(key));
  }

  forEachEntry(visit: Visit): void {
    for (const key of this.access.keys(this.base)) {
      if (this.removed?.has(key) !== true) visit(this.keyViews?.get(key) ?? key, this.#peek(key));
    }
    this.added?.forEach((value, key) => void visit(key, value));
  }

  forEachTouched(visit: Visit): void {
    this.values?.forEach((value, key) => void visit(isObject(key) ? '…' : key, value));
    this.keyViews?.forEach((standIn) => void visit(standIn, undefined));
    this.added?.forEach((value, key) => void visit(key, value));
  }

  /** A handler that keeps deleting the first key would otherwise pass all deleted ones each time. */
  *#keysLeft(): Generator<unknown> {
    this.#listed ??= { keys: [], rest: this.access.keys(this.base)[Symbol.iterator](), skipped: 0 };
    const listed = this.#listed;
    for (let at = listed.skipped; ; at++) {
      if (at === listed.keys.length) {
        const step = listed.rest.next();
        if (step.done === true) return;
        listed.keys.push(step.value);
      }
      if (at === listed.skipped && this.removed!.has(listed.keys[at])) listed.skipped++;
      else yield listed.keys[at];
    }
  }

  #peek(key: unknown): unknown {
    return this.values?.has(key) === true ? this.values.get(key) : this.access.get(this.base, key);
  }

  #isStored(key: unknown): boolean {
    return this.access.has(this.base, key) && this.removed?.has(key) !== true;
  }

  #storedKey(given: unknown): unknown {
    return isObject(given) ? (this.scope.storedOf(given) ?? given) : given;
  }
}
