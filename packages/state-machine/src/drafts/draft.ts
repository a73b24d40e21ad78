/**
 * A handler never holds an object of the state. It gets a proxy for each container that it reads, which records its changes
 * in a `Draft`, and a copy of each date and each array of bytes. So the state changes only in `commit`, and a command that
 * fails, or a query, has nothing to undo.
 */
import { types } from 'node:util';
import { type Access, access, type Entry } from '../values/containers.js';
import { type ContainerKind, isObject } from '../values/kinds.js';

/** What the drafts of one call of a handler share. */
export interface Scope {
  readonly isStrict: boolean;
  /** Throws once the handler has returned. */
  checkOpen(): void;
  /** The draft or the copy that stands for `stored`, which `parent` holds under `key`. */
  standInFor(stored: object, parent: Draft, key: unknown): object;
  /** The object of the state that a view stands for. */
  storedOf(view: object): object | undefined;
  /** The handler's copy of a stored date or of stored bytes, if it has one. */
  currentOf(stored: object): object | undefined;
}

/** Reading this property of a draft's proxy gives the draft. */
export const draftKey = Symbol('draft');

/** The draft that `value` is, or whose proxy it is. */
export function draftOf(value: unknown): Draft | undefined {
  if (!isObject(value)) return undefined;
  if (Draft.is(value)) return value;
  if (!types.isProxy(value)) return undefined;
  try {
    const draft = (value as { [draftKey]?: unknown })[draftKey];
    return draft instanceof Draft && draft.proxy === value ? draft : undefined;
  } catch {
    // The proxy is somebody else's, and may be revoked.
    return undefined;
  }
}

/** What the handler gets for a member of a draft. */
function viewOf(member: unknown): unknown {
  return isObject(member) && Draft.is(member) ? member.proxy : member;
}

/** The changes to one container, on one path from the root. The tables are made on first use, because most drafts are only read. */
export class Draft {
  proxy!: object;
  readonly depth: number;
  readonly access: Access;
  /** The length of an array. */
  length: number;
  isWritten = false;
  /** Whether the handler has read a member that is a container. */
  hasChildren = false;
  /**
   * The latest check that has met this draft, and what `commit` has made of it. Tables of these would cost more than the
   * handler's search through a large collection.
   */
  checkedBy: object | undefined;
  resolved: object | undefined;
  /** By key of `base`, the value that was assigned, or the draft or copy of the stored one. */
  values: Map<unknown, unknown> | undefined;
  /** Keys of `base` that were deleted. One that is set again is also in `added`, which moves it to the end. */
  removed: Set<unknown> | undefined;
  added: Map<unknown, unknown> | undefined;
  /** By key of `base` that is an object, its draft or copy. */
  keyViews: Map<unknown, object> | undefined;
  readonly #parent: Draft | undefined;
  readonly #key: unknown | undefined;

  constructor(
    readonly scope: Scope,
    readonly base: object,
    readonly kind: ContainerKind,
    /** Whether this is the only path to `base`, so that `commit` may change it in place. */
    readonly isOwned: boolean,
    parent?: Draft,
    key?: unknown,
  ) {
    this.#parent = parent;
    this.#key = key;
    this.depth = parent === undefined ? 0 : parent.depth + 1;
    this.access = access[kind];
    this.length = kind === 'array' ? (base as unknown[]).length : 0;
  }

  /** Unlike `instanceof`, this runs no trap of a proxy. */
  static is(value: object): value is Draft {
    return #key in value;
  }

  /** Where the container was when the handler read it. */
  get path(): unknown[] {
    return this.#parent === undefined ? ['state'] : [...this.#parent.path, this.#key];
  }

  /** The size of a map or set. */
  get size(): number {
    return (this.base as Set<unknown>).size - (this.removed?.size ?? 0) + (this.added?.size ?? 0);
  }

  get addedHoles(): number {
    if (this.kind !== 'array') return 0;
    const gained = (this.added?.size ?? 0) - (this.removed?.size ?? 0);
    return Math.max(0, this.length - (this.base as unknown[]).length - gained);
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

  /** The keys as the handler sees them. Like the iterator of a `Map`, it follows the changes that are made meanwhile. */
  *keys(): Generator<unknown> {
    for (const key of this.access.keys(this.base)) if (this.removed?.has(key) !== true) yield this.viewOfKey(key);
    if (this.added !== undefined) yield* this.added.keys();
  }

  viewOfKey(key: unknown): unknown {
    if (!isObject(key)) return key;
    this.keyViews ??= new Map();
    if (!this.keyViews.has(key)) this.keyViews.set(key, this.scope.standInFor(key, this, key));
    return viewOf(this.keyViews.get(key));
  }

  /** All current entries. They hold drafts and stored objects, so they are not for the handler. */
  *entries(): Generator<Entry> {
    for (const key of this.access.keys(this.base)) {
      if (this.removed?.has(key) !== true) yield [this.keyViews?.get(key) ?? key, this.#peek(key)];
    }
    if (this.added !== undefined) yield* this.added;
  }

  /** Visits the entries that may differ from those of `base`. A stored object that is only their key is left out. */
  forEachTouched(visit: (key: unknown, value: unknown) => void): void {
    this.values?.forEach((value, key) => void visit(isObject(key) ? '…' : key, value));
    this.keyViews?.forEach((standIn) => void visit(standIn, undefined));
    this.added?.forEach((value, key) => void visit(key, value));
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
