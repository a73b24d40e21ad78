/**
 * Works out what a command changes, and changes nothing itself.
 *
 * Invariant: a container of the state has one path, so it can be changed in place. A handler reaches a container only through
 * the drafts of its ancestors, so visiting the drafts finds every second path. Dates and bytes may have several.
 */
import { types } from 'node:util';
import { mapContainer } from '../values/copy.js';
import { type ContainerKind, copyLeaf, isObject, kindOf, type Leaf } from '../values/kinds.js';
import { shownPath, unsupported } from '../values/problem.js';
import { type Draft, draftOf, type Place, type Scope } from './draft.js';
import type { KeyedDraft } from './keyed-draft.js';
import { hole, ListDraft } from './list-draft.js';
import { type ListEdit, writeList } from './write-list.js';

/** A stored object that changes at any depth. `write` is undefined if only its members do. */
export type Change = { readonly target: object; readonly write: (() => void) | undefined } & (
  | { readonly kind: 'leaf' }
  /** `keys` are those of the entries that are added, removed or changed. */
  | { readonly kind: Exclude<ContainerKind, 'array'>; readonly keys: ReadonlySet<unknown> }
  /** `indexes` are those of the changed items of the range, before they move by `offset`. */
  | {
      readonly kind: 'array';
      readonly from: number;
      readonly to: number;
      readonly offset: number;
      readonly indexes: readonly number[];
    }
);

function pathOf(place: Place | undefined): unknown[] {
  return place === undefined ? [] : [...pathOf(place.parent), place.key];
}

export class Plan {
  /** Members come before their container. */
  readonly changes: Change[] = [];
  /** The dates and bytes that are met on a second path. */
  readonly sharedLeaves: object[] = [];
  readonly #changed = new Set<unknown>();
  /** Where each container that the handler has made was met. */
  #places: Map<object, Place> | undefined;
  /** By date or bytes of the handler, what the state is to hold. */
  #leaves: Map<object, object> | undefined;
  readonly #scope: Scope | undefined;

  constructor(scope?: Scope) {
    this.#scope = scope;
  }

  /** Call it before `add`, for each stored date or array of bytes of which the handler has a copy. */
  addLeaf(stored: object, copy: Leaf): void {
    const write = types.isDate(stored) ? writeOfDate(stored, copy as Date) : writeOfBytes(stored, copy as Uint8Array);
    if (write !== undefined) this.#record({ kind: 'leaf', target: stored, write });
  }

  /** `root` must have passed `checkValue`. Throws if it holds a container twice. */
  add(root: unknown, name: string): void {
    this.#resolve(root, undefined, name);
  }

  /** What the state is to hold for a value of the handler. An object that the handler has made is copied, as it may keep it. */
  #resolve(value: unknown, parent: Place | undefined, key: unknown): unknown {
    if (!isObject(value)) return value;
    const draft = draftOf(value);
    const kind = draft?.kind ?? kindOf(value)!;
    if (kind === 'leaf') return this.#resolveLeaf(value as Leaf);
    const place = { plan: this, parent, key };
    const first = draft === undefined ? this.#places?.get(value) : draft.place;
    if (first?.plan === this) {
      const problem = `is the same object as ${shownPath(pathOf(first))}, and the state holds each object in one place`;
      throw unsupported(pathOf(place), problem, 'store its key, or copy(value), with copy of @raft/state-machine');
    }
    if (draft !== undefined) return this.#resolveDraft(draft, place);
    this.#places ??= new Map();
    this.#places.set(value, place);
    return mapContainer(value, kind, (member, name) => this.#resolve(member, place, name));
  }

  #resolveLeaf(leaf: Leaf): object {
    this.#leaves ??= new Map();
    const known = this.#leaves.get(leaf);
    if (known !== undefined) this.sharedLeaves.push(known);
    const stored = known ?? this.#scope?.storedOf(leaf) ?? copyLeaf(leaf);
    this.#leaves.set(leaf, stored);
    return stored;
  }

  #resolveDraft(draft: Draft, place: Place): object {
    draft.place = place;
    if (draft instanceof ListDraft) this.#addList(draft, place);
    else this.#addKeyed(draft as KeyedDraft, place);
    return draft.base;
  }

  #addKeyed({ base, kind, access, keyViews, values, removed, added }: KeyedDraft, place: Place): void {
    if (values === undefined && keyViews === undefined && removed === undefined && added === undefined) return;
    const keys = new Set(removed);
    const assigned: [key: unknown, value: unknown][] = [];
    const assign = (key: unknown, value: unknown): void => {
      keys.add(key);
      assigned.push([key, value]);
    };
    keyViews?.forEach((standIn, key) => {
      if (this.#changed.has(this.#resolve(standIn, place, key))) keys.add(key);
    });
    values?.forEach((member, key) => {
      const value = this.#resolve(member, place, key);
      if (!Object.is(value, access.get(base, key))) assign(key, value);
      else if (this.#changed.has(value)) keys.add(key);
    });
    added?.forEach((member, key) => void assign(this.#resolve(key, place, key), this.#resolve(member, place, key)));
    if (keys.size === 0) return;
    const write = (): void => {
      for (const key of removed ?? []) access.delete(base, key);
      for (const [key, value] of assigned) access.set(base, key, value);
    };
    const isWritten = removed !== undefined || assigned.length > 0;
    this.#record({
      kind: kind as Exclude<ContainerKind, 'array'>,
      target: base,
      keys,
      write: isWritten ? write : undefined,
    });
  }

  #addList(draft: ListDraft, place: Place): void {
    const { base, from, to, offset } = draft;
    const indexes: number[] = [];
    const assigned: ListEdit['assigned'] = [];
    const front = draft.front.map((item, index) => this.#resolve(item, place, index));
    draft.forEachInRange((at, item) => {
      const value = this.#resolve(item, place, at + offset);
      const isSame = Object.is(value, at in base ? base[at] : hole);
      if (!isSame) assigned.push([at, value]);
      if (!isSame || this.#changed.has(value)) indexes.push(at);
    });
    const back = draft.back.map((item, index) => this.#resolve(item, place, index + to + offset));
    const isWritten = to - from < base.length || front.length + assigned.length + back.length > 0;
    if (!isWritten && indexes.length === 0) return;
    const write = isWritten ? () => writeList(base, { from, to, front, assigned, back }) : undefined;
    this.#record({ kind: 'array', target: base, from, to, offset, indexes, write });
  }

  #record(change: Change): void {
    this.changes.push(change);
    this.#changed.add(change.target);
  }
}

function writeOfDate(stored: Date, copy: Date): (() => void) | undefined {
  const time = Date.prototype.getTime.call(copy);
  return Object.is(time, stored.getTime()) ? undefined : () => void stored.setTime(time);
}

function writeOfBytes(target: object, copy: Uint8Array): (() => void) | undefined {
  const stored = target as Uint8Array;
  // Bytes whose memory the handler has transferred away are empty.
  if (copy.length !== stored.length || Buffer.compare(copy, stored) === 0) return undefined;
  return () => stored.set(copy);
}
