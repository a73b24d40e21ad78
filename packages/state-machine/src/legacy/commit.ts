/**
 * Writes the changes of a command to the state.
 *
 * The state may hold a container on several paths, and a change through one path must not show on the others. Such a container
 * is copied. One that is known to have a single path is changed in place, so that the cost does not depend on its size. Both
 * give the same state, so members need not agree on what they know.
 */

import { draftOf, type Scope } from '../drafts/draft.js';
import { mapContainer } from '../values/copy.js';
import { copyLeaf, isObject, kindOf, type Leaf } from '../values/kinds.js';
import type { LegacyDraft } from './draft.js';

type Members = ReadonlyMap<unknown, unknown>;

/**
 * Containers that only their parent refers to. A container has a single path if it and all its ancestors are here. It starts
 * empty after a restore, and gains the copies that commits make.
 */
export type Owned = WeakSet<object>;

/** Returns the new root. `root` must have passed `checkValue`. */
export function commit(root: object, scope: Scope, owned: Owned): object {
  const plan = new Plan(scope, owned);
  const state = plan.resolve(root) as object;
  for (const write of plan.writes) write();
  return state;
}

class Plan {
  /** Put off until all values are resolved, so that an error changes nothing. */
  readonly writes: (() => void)[] = [];
  readonly #resolved = new Map<object, object>();
  readonly #scope: Scope;
  readonly #owned: Owned;

  constructor(scope: Scope, owned: Owned) {
    this.#scope = scope;
    this.#owned = owned;
  }

  /** What the state is to hold for a value of the handler. An object that the handler has made is copied, as it may keep it. */
  readonly resolve = (value: unknown): unknown => {
    if (!isObject(value)) return value;
    // The check has rejected the drafts of other calls.
    const draft = draftOf(value) as LegacyDraft | undefined;
    const known = draft === undefined ? this.#resolved.get(value) : draft.resolved;
    if (known !== undefined) {
      this.#owned.delete(known);
      return known;
    }
    if (draft !== undefined) {
      draft.resolved = this.#resolveDraft(draft);
      return draft.resolved;
    }
    const stored = this.#resolvePlain(value);
    this.#resolved.set(value, stored);
    return stored;
  };

  #resolvePlain(value: object): object {
    const kind = kindOf(value)!;
    if (kind !== 'leaf') return mapContainer(value, kind, this.resolve);
    return this.#scope.storedOf(value) ?? copyLeaf(value as Leaf);
  }

  #resolveDraft(draft: LegacyDraft): object {
    const { base, access } = draft;
    const newKeys = this.#resolveChanged(draft.keyViews, (key) => key);
    const values = this.#resolveChanged(draft.values, (key) => access.get(base, key));
    if (!draft.isWritten && newKeys === undefined && values === undefined) {
      // It may have been moved out of a parent that has a second path.
      if (!draft.isOwned) this.#owned.delete(base);
      return base;
    }
    const added: [key: unknown, value: unknown][] = [];
    for (const [key, value] of draft.added ?? []) added.push([this.resolve(key), this.resolve(value)]);
    const target = draft.isOwned && newKeys === undefined ? base : this.#copy(draft, newKeys);
    this.writes.push(() => {
      if (Array.isArray(target)) target.length = draft.length;
      for (const key of draft.removed ?? []) access.delete(target, key);
      for (const [key, value] of values ?? []) access.set(target, newKeys?.get(key) ?? key, value);
      for (const [key, value] of added) access.set(target, key, value);
    });
    return target;
  }

  /** Resolves the members, and returns those that are not what is stored under their key, if there are any. */
  #resolveChanged(members: Members | undefined, storedAt: (key: unknown) => unknown): Members | undefined {
    let changed: Map<unknown, unknown> | undefined;
    members?.forEach((member, key) => {
      const resolved = this.resolve(member);
      if (Object.is(resolved, storedAt(key))) return;
      changed ??= new Map();
      changed.set(key, resolved);
    });
    return changed;
  }

  #copy({ base, access }: LegacyDraft, newKeys: Members | undefined): object {
    const copy = access.empty(base);
    for (const key of access.keys(base)) {
      const value = access.get(base, key);
      access.set(copy, newKeys?.get(key) ?? key, value);
      // The members now have two parents.
      if (isObject(key)) this.#owned.delete(key);
      if (isObject(value)) this.#owned.delete(value);
    }
    this.#owned.add(copy);
    return copy;
  }
}
