/** The methods of a drafted `Map` or `Set`. The built-in ones work only on the real thing. */
import { draftOf } from './draft.js';
import { KeyedDraft } from './keyed-draft.js';

export type Methods = Readonly<Record<PropertyKey, unknown>>;
type Visitor = (value: unknown, key: unknown, collection: object) => void;

function open(proxy: object): KeyedDraft {
  const draft = draftOf(proxy);
  if (!(draft instanceof KeyedDraft))
    throw new TypeError('a method of a Map or Set in the state was called on something else');
  draft.scope.checkOpen();
  return draft;
}

/** Unlike a generator, and like the built-in iterators, the result can be continued after a `break`. */
function iterate<T>(proxy: object, pick: (draft: KeyedDraft, key: unknown) => T): IterableIterator<T> {
  const draft = open(proxy);
  const keys = draft.keysOfLoop();
  const next = (): IteratorResult<T> => {
    draft.scope.checkOpen();
    const step = keys.next();
    return step.done === true ? step : { done: false, value: pick(draft, step.value) };
  };
  return Object.assign(Object.create(Iterator.prototype), { next });
}

const valueAt = (draft: KeyedDraft, key: unknown): unknown => (draft.kind === 'map' ? draft.get(key) : key);

const common = {
  has(this: object, key: unknown): boolean {
    return open(this).has(key);
  },
  delete(this: object, key: unknown): boolean {
    return open(this).delete(key);
  },
  clear(this: object): void {
    const draft = open(this);
    for (const key of draft.access.keys(draft.base)) draft.delete(key);
    draft.added?.clear();
  },
  keys(this: object): IterableIterator<unknown> {
    return iterate(this, (_, key) => key);
  },
  values(this: object): IterableIterator<unknown> {
    return iterate(this, valueAt);
  },
  entries(this: object): IterableIterator<[unknown, unknown]> {
    return iterate(this, (draft, key) => [key, valueAt(draft, key)]);
  },
  forEach(this: object, visit: Visitor, thisArgument?: unknown): void {
    for (const [key, value] of common.entries.call(this)) visit.call(thisArgument, value, key, this);
  },
};

export const mapMethods: Methods = {
  ...common,
  [Symbol.iterator]: common.entries,
  get(this: object, key: unknown): unknown {
    return open(this).get(key);
  },
  set(this: object, key: unknown, value: unknown): object {
    open(this).set(key, value);
    return this;
  },
  getOrInsert(this: object, key: unknown, value: unknown): unknown {
    return getOrInsertComputed.call(this, key, () => value);
  },
  getOrInsertComputed,
};

function getOrInsertComputed(this: object, key: unknown, compute: (key: unknown) => unknown): unknown {
  const draft = open(this);
  if (typeof compute !== 'function') throw new TypeError('getOrInsertComputed needs a function');
  // A map has -0 as 0.
  if (!draft.has(key)) draft.set(key, compute(key === 0 ? 0 : key));
  return draft.get(key);
}

/** None of these methods changes the set. */
const setOperations = 'union intersection difference symmetricDifference isSubsetOf isSupersetOf isDisjointFrom'
  .split(' ')
  .map((name) => [
    name,
    function (this: Set<unknown>, other: unknown): unknown {
      return Reflect.get(Set.prototype, name).call(new Set(this), other);
    },
  ]);

export const setMethods: Methods = {
  ...common,
  ...Object.fromEntries(setOperations),
  [Symbol.iterator]: common.values,
  add(this: object, member: unknown): object {
    open(this).set(member, undefined);
    return this;
  },
};
