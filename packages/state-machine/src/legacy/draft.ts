import type { ArrayDraft } from '../drafts/draft.js';
import { KeyedDraft } from '../drafts/keyed-draft.js';

/** The changes to a container of any kind, on one of its paths from the root. */
export class LegacyDraft extends KeyedDraft implements ArrayDraft {
  /** Whether this is the only path to `base`, so that `commit` may change it in place. */
  isOwned = false;
  /** Whether the handler has read a member that is a container. */
  hasChildren = false;
  /** What `commit` has made of this draft. */
  resolved: object | undefined;
  /** The length of an array. */
  length: number = this.kind === 'array' ? (this.base as unknown[]).length : 0;

  override get addedHoles(): number {
    if (this.kind !== 'array') return 0;
    const gained = (this.added?.size ?? 0) - (this.removed?.size ?? 0);
    return Math.max(0, this.length - (this.base as unknown[]).length - gained);
  }

  resize(length: number): void {
    for (let index = length; index < this.length; index++) this.delete(index);
    this.length = length;
    this.isWritten = true;
  }

  /** Leaves `undefined`, and not a hole. */
  deleteItem(index: number): void {
    (this.proxy as unknown[])[index] = undefined;
  }

  /** A loop over a map that the handler has not yet changed or descended into visits the keys that it had at the start. */
  override keysOfLoop(): Iterator<unknown> {
    return this.kind === 'map' && !this.isWritten && !this.hasChildren ? this.#keysAtStart() : this.keys();
  }

  *#keysAtStart(): Generator<unknown> {
    for (const key of this.access.keys(this.base)) yield this.viewOfKey(key);
  }
}
