import { draftOf, type Scope } from '../drafts/draft.js';
import { checkValue } from './check.js';
import { access, forEachEntry } from './containers.js';
import { type ContainerKind, copyLeaf, isObject, kindOf, type Leaf } from './kinds.js';

/** A new container with the current entries of `value`, which may be a draft, after `convert`. */
export function mapContainer(
  value: object,
  kind: ContainerKind,
  convert: (member: unknown, key: unknown) => unknown,
): object {
  const { empty, set } = access[kind];
  const made = empty(value);
  const add = (key: unknown, member: unknown): void => set(made, convert(key, key), convert(member, key));
  const draft = draftOf(value);
  if (draft === undefined) forEachEntry(value, kind, add);
  else draft.forEachEntry(add);
  return made;
}

/** A copy of a checked value that shares nothing with it. What it holds twice, the copy also holds twice. */
export function copyOf<T>(original: T, scope?: Scope): T {
  if (!isObject(original)) return original;
  const copies = new Map<object, object>();
  const visit = (given: unknown): unknown => {
    if (!isObject(given)) return given;
    const draft = draftOf(given);
    const value = draft?.proxy ?? scope?.currentOf(given) ?? given;
    let made = copies.get(value);
    if (made === undefined) {
      const kind = draft?.kind ?? kindOf(value)!;
      made = kind === 'leaf' ? copyLeaf(value as Leaf) : mapContainer(value, kind, visit);
      copies.set(value, made);
    }
    return made;
  };
  return visit(original) as T;
}

/**
 * Returns a deep copy of a value that a state can hold. Call it in a handler in place of `structuredClone`, and to store
 * one object in a second place of the state. An object that the value holds twice becomes two.
 *
 * @throws {TypeError} if the value holds anything that a state cannot, such as a function or a cycle
 */
export function copy<T>(value: T): T {
  checkValue(value, 'value', { isStrict: true, scope: 'running' });
  return separate(value, undefined) as T;
}

function separate(given: unknown, outer: Scope | undefined): unknown {
  if (!isObject(given)) return given;
  const draft = draftOf(given);
  const scope = draft?.scope ?? outer;
  const kind = draft?.kind ?? kindOf(given)!;
  if (kind === 'leaf') return copyLeaf((scope?.currentOf(given) ?? given) as Leaf);
  return mapContainer(draft?.proxy ?? given, kind, (member) => separate(member, scope));
}
