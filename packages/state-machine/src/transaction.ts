import { create } from 'mutative';
import { copyOf } from './codec.js';
import { checkValue } from './values.js';

/** Drafts do not cover dates and bytes, so each is saved when it is first read. */
class SavedLeaves {
  private readonly saved = new Map<Date | Uint8Array, () => void>();

  readonly save = (value: unknown): undefined => {
    if (value instanceof Date && !this.saved.has(value)) {
      const time = value.getTime();
      this.saved.set(value, () => value.setTime(time));
    } else if (value instanceof Uint8Array && !this.saved.has(value)) {
      const bytes = new Uint8Array(value);
      this.saved.set(value, () => value.set(bytes));
    }
    return undefined;
  };

  restore(): void {
    for (const restore of this.saved.values()) restore();
  }
}

interface Outcome<S> {
  readonly state: S;
  readonly result: unknown;
}

function runOnDraft<S>(state: S, handler: (draft: S) => unknown, leaves: SavedLeaves): Outcome<S> {
  const base: { state: S; result: unknown } = { state, result: undefined };
  const recipe = (draft: { state: unknown; result: unknown }): void => {
    const result = handler(draft.state as S);
    if (result instanceof Promise) {
      result.catch(() => {});
      throw new TypeError('a handler must be synchronous');
    }
    // As part of the draft, so that drafts inside it become plain values.
    draft.result = result;
  };
  const [next, patches] = create(base, recipe, { enablePatches: true, mark: leaves.save });
  for (const { path, value } of patches) checkValue(value, path.join('.'));
  return { state: next.state, result: copyOf(next.result) };
}

/** Runs a command. If it throws, or stores what a snapshot cannot hold, `state` is as it was. */
export function change<S>(state: S, handler: (draft: S) => unknown): Outcome<S> {
  const leaves = new SavedLeaves();
  try {
    return runOnDraft(state, handler, leaves);
  } catch (error) {
    leaves.restore();
    throw error;
  }
}

/** Runs a query. Whatever it changes, as by sorting an array in place, is discarded. */
export function view<S>(state: S, handler: (draft: S) => unknown): unknown {
  const leaves = new SavedLeaves();
  try {
    return runOnDraft(state, handler, leaves).result;
  } finally {
    leaves.restore();
  }
}
