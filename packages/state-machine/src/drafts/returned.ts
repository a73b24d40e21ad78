/** Results that show a mistake in the handler. */
import { isDeepStrictEqual } from 'node:util';
import { isObject, kindOf } from '../values/kinds.js';
import { shownPath } from '../values/problem.js';
import { draftOf } from './draft.js';
import type { Drafts } from './drafts.js';
import { KeyedDraft } from './keyed-draft.js';

const typeOf = (value: unknown): unknown => (isObject(value) ? kindOf(value) : value === null ? null : typeof value);

const isCollection = (value: unknown): boolean => typeOf(value) === 'map' || typeOf(value) === 'set';

/**
 * `set`, `add` and `Object.assign` return what they have changed, and so does an arrow function that calls them. Every
 * member would encode the whole collection for each command, which goes unnoticed while it is small.
 */
export function rejectWholeCollection(returned: unknown): void {
  const draft = draftOf(returned);
  if (!(draft instanceof KeyedDraft) || !draft.isAssigned) return;
  if (draft.kind === 'object' && (draft.depth > 0 || !Object.values(draft.base).some(isCollection))) return;
  const problem = `the command returns the whole of ${shownPath(draft.path)} as its result, however large that grows`;
  throw new TypeError(
    `${problem}; put the body of an arrow function in braces, or return a copy if the caller needs it`,
  );
}

/** A reducer returns the next state. Its caller would be shown values that were never stored. */
export function rejectNewState(returned: unknown, drafts: Drafts<object>, hasChanges: boolean): void {
  if (typeOf(returned) !== 'object' || draftOf(returned) !== undefined) return;
  const root = draftOf(drafts.view);
  if (root?.kind !== 'object') return;
  // A write that changes nothing counts too, or a sound handler would be rejected only when its command is repeated.
  const isChanged = hasChanges || root.hasWrites;
  if (isChanged && !root.isListed) return;
  const fields = Object.entries(returned as object);
  // Without a spread of the state, only a result with exactly the state's fields and types counts.
  if (!root.isListed && !fields.every(([name, value]) => root.has(name) && typeOf(value) === typeOf(root.get(name)))) {
    return;
  }
  if (!Iterator.from(root.keys()).every((name) => Object.hasOwn(returned as object, name as string))) return;
  const isNew = ([name, value]: [string, unknown]): boolean => {
    const current = root.get(name);
    if (Object.is(value, current)) return false;
    // After a change, a result may well show the previous state, or this one in another form.
    if (isChanged)
      return !isObject(value) && typeof value === typeof current && value !== root.access.get(root.base, name);
    return !isDeepStrictEqual(drafts.export(value, `result.${name}`), drafts.export(current, `state.${name}`));
  };
  const name = fields.find(isNew)?.[0];
  if (name === undefined) return;
  const problem = `the handler returns a new state with another ${shownPath([name])}, but a result is never stored`;
  // A spread of an empty state cannot be told from `Object.keys`, and every result has all of its fields.
  const otherwise =
    Object.keys(root.base).length === 0
      ? 'return null or an array while the state is empty'
      : "give the result other fields than the state's";
  throw new TypeError(`${problem}; assign to ${shownPath(['state', name])}, or ${otherwise}`);
}
