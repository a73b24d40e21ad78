/**
 * A handler never holds an object of the state. It gets a proxy for each container that it reads, which records its changes
 * in a `Draft`, and a copy of each date and each array of bytes. So the state changes only at the commit, and a command that
 * fails, or a query, has nothing to undo.
 */
import { types } from 'node:util';
import { type Access, access, type Visit } from '../values/containers.js';
import { type ContainerKind, isObject } from '../values/kinds.js';
import type { Place } from './place.js';

/** What the drafts of one call of a handler share. */
export interface Scope {
  readonly isStrict: boolean;
  /** Whether the call has the rules of the first edition, under which old logs were written. */
  readonly isLegacy: boolean;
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
export function viewOf(member: unknown): unknown {
  return isObject(member) && Draft.is(member) ? member.proxy : member;
}

/** The changes to one container of the state. */
export abstract class Draft<T extends object = object> {
  proxy!: object;
  readonly depth: number;
  readonly access: Access;
  /** Whether the handler has listed the keys of this object, as a spread does. */
  isListed = false;
  /** Whether the handler has written to this container or to one in it, even if that has changed nothing. */
  hasWrites = false;
  /**
   * The latest check that has met this draft, and where the latest plan has. Tables of these would cost more than the
   * handler's search through a large collection.
   */
  checkedBy: object | undefined;
  place: Place | undefined;
  readonly #parent: Draft | undefined;
  readonly #key: unknown;

  /** The `key` of a root is its name. */
  constructor(
    readonly scope: Scope,
    readonly base: T,
    readonly kind: ContainerKind,
    parent: Draft | undefined,
    key: unknown,
  ) {
    this.#parent = parent;
    this.#key = key;
    this.depth = parent === undefined ? 0 : parent.depth + 1;
    this.access = access[kind];
  }

  /** Unlike `instanceof`, this runs no trap of a proxy. */
  static is(value: object): value is Draft {
    return #key in value;
  }

  /** Where the container was when the handler read it. */
  get path(): unknown[] {
    return [...(this.#parent?.path ?? []), this.#key];
  }

  get addedHoles(): number {
    return 0;
  }

  protected noteWrite(): void {
    if (this.hasWrites) return;
    this.hasWrites = true;
    this.#parent?.noteWrite();
  }

  abstract has(key: unknown): boolean;
  abstract get(key: unknown): unknown;
  abstract set(key: unknown, value: unknown): void;
  /** The keys as the handler sees them. Those of an array come in any order. */
  abstract keys(): Iterable<unknown>;
  /** Visits all current entries. They hold drafts and stored objects, so they are not for the handler. */
  abstract forEachEntry(visit: Visit): void;
  /** Visits the entries that may differ from those of `base`. A stored object that is only their key is left out. */
  abstract forEachTouched(visit: Visit): void;
}

/** What the proxy of an array needs. */
export interface ArrayDraft extends Draft {
  readonly length: number;
  resize(length: number): void;
  deleteItem(index: number): void;
}
