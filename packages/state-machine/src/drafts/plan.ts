/**
 * Works out what a command changes, and changes nothing itself.
 *
 * Invariant: a container of the state has one path, so it can be changed in place. A handler reaches a container only through
 * the drafts of its ancestors, so visiting the drafts finds every second path. Dates and bytes may have several.
 */
import { mapContainer } from '../values/copy.js';
import { copyLeaf, isObject, kindOf, type Leaf } from '../values/kinds.js';
import { shownPath, unsupported } from '../values/problem.js';
import { type Change, KeyedChange, LeafChange, ListChange } from './changes.js';
import { type Draft, draftOf, type Scope } from './draft.js';
import type { KeyedDraft } from './keyed-draft.js';
import { hole, ListDraft } from './list-draft.js';
import { Place } from './place.js';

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
    const change = new LeafChange(stored as Leaf, copy);
    if (change.isWritten) this.#record(change);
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
    const place = new Place(this, parent, key);
    const first = draft === undefined ? this.#places?.get(value) : draft.place;
    if (first?.plan === this) {
      const problem = `is the same object as ${shownPath(first.path)}, and the state holds each object in one place`;
      throw unsupported(place.path, problem, 'store its key, or copy(value), with copy of @raft/state-machine');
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
    const change = new KeyedChange(base, kind as KeyedChange['kind'], removed);
    keyViews?.forEach((standIn, key) => {
      if (this.#changed.has(this.#resolve(standIn, place, key))) change.keys.add(key);
    });
    values?.forEach((member, key) => {
      const value = this.#resolve(member, place, key);
      if (!Object.is(value, access.get(base, key))) change.assign(key, value);
      else if (this.#changed.has(value)) change.keys.add(key);
    });
    added?.forEach((member, key) => {
      change.assign(this.#resolve(key, place, key), this.#resolve(member, place, key));
    });
    if (change.keys.size > 0) this.#record(change);
  }

  #addList(draft: ListDraft, place: Place): void {
    const { base, to, offset } = draft;
    const front = draft.front.map((item, index) => this.#resolve(item, place, index));
    const back = draft.back.map((item, index) => this.#resolve(item, place, index + to + offset));
    const change = new ListChange(draft, front, back);
    draft.forEachInRange((at, item) => {
      const value = this.#resolve(item, place, at + offset);
      if (!Object.is(value, at in base ? base[at] : hole)) change.assign(at, value);
      else if (this.#changed.has(value)) change.indexes.push(at);
    });
    if (change.isWritten || change.indexes.length > 0) this.#record(change);
  }

  #record(change: Change): void {
    this.changes.push(change);
    this.#changed.add(change.target);
  }
}
