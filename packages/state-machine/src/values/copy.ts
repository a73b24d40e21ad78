import { draftOf, type Scope } from '../drafts/draft.js';
import { access, entriesOf } from './containers.js';
import { type ContainerKind, copyLeaf, isObject, kindOf, type Leaf } from './kinds.js';

/** A new container with the current entries of `value`, which may be a draft, after `convert`. */
export function mapContainer(value: object, kind: ContainerKind, convert: (member: unknown) => unknown): object {
  const { empty, set } = access[kind];
  const copy = empty(value);
  for (const [key, member] of draftOf(value)?.entries() ?? entriesOf(value, kind)) {
    set(copy, convert(key), convert(member));
  }
  return copy;
}

/** A copy of a checked value that shares nothing with it. What it holds twice, the copy also holds twice. */
export function copyOf<T>(original: T, scope?: Scope): T {
  if (!isObject(original)) return original;
  const copies = new Map<object, object>();
  const copy = (given: unknown): unknown => {
    if (!isObject(given)) return given;
    const draft = draftOf(given);
    const value = draft?.proxy ?? scope?.currentOf(given) ?? given;
    let made = copies.get(value);
    if (made === undefined) {
      const kind = draft?.kind ?? kindOf(value)!;
      made = kind === 'leaf' ? copyLeaf(value as Leaf) : mapContainer(value, kind, copy);
      copies.set(value, made);
    }
    return made;
  };
  return copy(original) as T;
}
