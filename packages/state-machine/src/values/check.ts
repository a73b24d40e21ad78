import { types } from 'node:util';
import { type Draft, draftOf, type Scope } from '../drafts/draft.js';
import { forEachEntry, holesIn } from './containers.js';
import { classOf, isObject, type Kind, kindOf, lossOf } from './kinds.js';
import { protoKey, unsupported, useSupported } from './problem.js';

const maxDepth = 100;
/**
 * The digest reads a value once for each path to it, and reads every hole of an array, so a little memory can cost it
 * unbounded time. This limits the sum of such repeats and holes, and of strings in units of `charactersPerUnit`.
 */
const maxExpansion = 1_000_000;
const charactersPerUnit = 256;

export interface CheckOptions {
  /** Whether to reject an object that a snapshot keeps only in part. */
  readonly isStrict: boolean;
  /** The call whose drafts the value may contain. */
  readonly scope?: Scope | 'running';
}

/**
 * Throws a `TypeError` with the path of a value that cannot be stored. `name` starts the path. Of a draft it reads only what
 * the handler has touched, unless the draft now lies deeper than before, or in a second place.
 */
export function checkValue(value: unknown, name: string, options: CheckOptions): void {
  if (!isSmall(value)) new Check(name, options).visit(value, false);
}

/** Whether a value can be stored, and adds nothing to the expansion. */
function isSmall(value: unknown): boolean {
  if (typeof value === 'string') return value.length < charactersPerUnit;
  return typeof value === 'number' || typeof value === 'boolean' || value == null;
}

class Check {
  readonly #path: unknown[];
  /** The objects so far, apart from drafts, and the objects and drafts on the current path. */
  #seen: Set<object> | undefined;
  readonly #ancestors: object[] = [];
  #expansion = 0;
  readonly #options: CheckOptions;

  constructor(name: string, options: CheckOptions) {
    this.#options = options;
    this.#path = [name];
  }

  visit(value: unknown, isRepeat: boolean): void {
    const draft = draftOf(value);
    const depth = this.#path.length - 1;
    const wasAsDeep = draft !== undefined && depth <= draft.depth;
    if (depth > maxDepth && !wasAsDeep) {
      this.#fail(
        `has more than ${maxDepth} levels`,
        'keep the items in one Map, and let them refer to each other by key',
      );
    }
    if (isRepeat) this.#expand(1);
    if (typeof value === 'function' || typeof value === 'symbol') this.#fail(`is a ${typeof value}`, useSupported);
    if (typeof value === 'string') this.#expand(Math.floor(value.length / charactersPerUnit));
    if (!isObject(value)) return;

    const isSeen = draft === undefined ? this.#seen?.has(value) === true : draft.checkedBy === this;
    if (isSeen && this.#ancestors.includes(draft ?? value))
      this.#fail('closes a cycle', 'refer to the object by a key');
    const repeats = isRepeat || isSeen;
    this.#ancestors.push(draft ?? value);
    if (draft === undefined) {
      this.#seen ??= new Set();
      this.#seen.add(value);
      this.#visitObject(value, repeats);
    } else {
      draft.checkedBy = this;
      this.#visitDraft(draft, wasAsDeep, repeats);
    }
    this.#ancestors.pop();
  }

  #visitEntry(key: unknown, member: unknown, isRepeat: boolean): void {
    // Most entries are like this, and cannot fail.
    if (!isRepeat && this.#path.length <= maxDepth && isSmall(key) && isSmall(member)) return;
    if (typeof key === 'symbol') this.#fail(`has the key ${String(key)}`, 'use a string');
    this.#path.push(key);
    if (typeof key !== 'number') this.visit(key, isRepeat && isObject(key));
    this.visit(member, isRepeat);
    this.#path.pop();
  }

  #visitObject(value: object, isRepeat: boolean): void {
    const kind = this.#kindOf(value, isRepeat);
    if (kind === 'object' && Object.hasOwn(value, '__proto__')) throw protoKey(this.#path);
    if (kind === 'array') this.#expand(holesIn(value as unknown[]));
    if (kind !== 'leaf') forEachEntry(value, kind, (key, member) => this.#visitEntry(key, member, isRepeat));
    else if (isRepeat && value instanceof Uint8Array) this.#expand(Math.floor(value.length / charactersPerUnit));
  }

  #kindOf(value: object, isChecked: boolean): Kind {
    const isStrict = this.#options.isStrict && !isChecked;
    if (isStrict && types.isProxy(value)) this.#fail('is a Proxy', 'give a plain copy of it');
    const kind = kindOf(value) ?? this.#fail(classOf(value), useSupported);
    const loss = isStrict ? lossOf(value, kind) : undefined;
    if (loss !== undefined) this.#fail(loss, 'a snapshot cannot keep that, so copy the data into a plain value');
    return kind;
  }

  #visitDraft(draft: Draft, wasAsDeep: boolean, isRepeat: boolean): void {
    if (this.#options.scope === 'running') draft.scope.checkOpen();
    else if (draft.scope !== this.#options.scope) {
      this.#fail('is a part of the state that another call has handed out', 'keep no state in outside variables');
    }
    this.#expand(draft.addedHoles);
    if (wasAsDeep && !isRepeat) {
      draft.forEachTouched((key, member) => this.#visitEntry(key, member, false));
      return;
    }
    if (draft.kind === 'array') this.#expand(holesIn(draft.base as unknown[]));
    draft.forEachEntry((key, member) => this.#visitEntry(key, member, isRepeat));
  }

  #expand(units: number): void {
    this.#expansion += units;
    if (this.#expansion <= maxExpansion) return;
    this.#fail(
      `is too large: one call may add ${maxExpansion} holes of arrays, repeated values, or blocks of ${charactersPerUnit} characters`,
      'use a Map instead of a sparse array, and store a large value once',
    );
  }

  #fail(problem: string, advice: string): never {
    throw unsupported(this.#path, problem, advice);
  }
}
