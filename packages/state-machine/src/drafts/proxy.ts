import { getCallSites, inspect } from 'node:util';
import { indexOf } from '../values/kinds.js';
import { protoKey, unsupported } from '../values/problem.js';
import { mapMethods, setMethods } from './collections.js';
import { type ArrayDraft, type Draft, draftKey } from './draft.js';
import type { KeyedDraft } from './keyed-draft.js';
import { listMethods } from './lists.js';

type Name = string | symbol;

/** Array methods loop up to the length, so an index such as a timestamp would block every member. */
const maxArrayLength = 10_000_000;

/** `console.log` bypasses the traps and shows the target of a proxy, unless the target has this method. */
function show(this: object): unknown {
  if (this instanceof Map) return new Map(this);
  if (this instanceof Set) return new Set(this);
  return Array.isArray(this) ? [...this] : { ...this };
}

class ObjectTarget {}
/** `Array.isArray` looks at the target. */
class ArrayTarget extends Array {}
for (const { prototype } of [ObjectTarget, ArrayTarget]) {
  Object.defineProperty(prototype, inspect.custom, { value: show });
}

/** No trap changes its target, so all proxies share these. */
const objectTarget = new ObjectTarget();
const arrayTarget = new ArrayTarget();

export function proxyOfArray(draft: ArrayDraft): object {
  return new Proxy(arrayTarget, new ArrayTraps(draft));
}

export function proxyOf(draft: KeyedDraft): object {
  return new Proxy(objectTarget, draft.kind === 'object' ? new ObjectTraps(draft) : new CollectionTraps(draft));
}

/**
 * Node's deep comparisons do not take the proxy of a `Map` or `Set` for one, and so find any two equal. The properties
 * that they read first are also read by libraries whose comparisons work, so only the caller tells them apart. lodash asks
 * Node too, and so leaves its clone empty; lodash-es does not.
 */
function rejectMisreadingOf(draft: Draft): void {
  if (draft.scope.isLegacy) return;
  for (const { scriptName, functionName } of getCallSites(8)) {
    if (scriptName === 'node:internal/util/comparisons') {
      const problem = 'is a proxy, which node:util and node:assert cannot compare';
      throw unsupported(draft.path, problem, 'compare copy(value), with copy of @raft/state-machine');
    }
    if (functionName === 'initCloneByTag' && !scriptName.includes('lodash-es')) {
      throw unsupported(draft.path, 'is a proxy, which lodash cannot clone', 'call copy of @raft/state-machine');
    }
  }
}

/** What no draft allows, and how each answers for a property that it does not have. */
abstract class Traps<D extends Draft> implements ProxyHandler<object> {
  readonly #own: D;

  constructor(own: D) {
    this.#own = own;
  }

  protected get draft(): D {
    this.#own.scope.checkOpen();
    return this.#own;
  }

  protected abstract read(name: Name): unknown;

  get(_: object, name: Name): unknown {
    return name === draftKey ? this.#own : this.read(name);
  }

  has(_: object, name: Name): boolean {
    return name in (this.getPrototypeOf() ?? {});
  }

  getPrototypeOf(): object | null {
    return Object.getPrototypeOf(this.#own.base);
  }

  setPrototypeOf(): boolean {
    throw unsupported(this.draft.path, 'cannot get another prototype', 'keep plain data in the state');
  }

  defineProperty(_: object, name: Name): boolean {
    throw unsupported(this.draft.path, `cannot have '${String(name)}' defined by a descriptor`, 'assign it');
  }

  preventExtensions(): boolean {
    throw unsupported(this.draft.path, 'cannot be frozen or sealed', 'only commands can change the state anyway');
  }

  protected inherited(name: Name): unknown {
    const prototype = this.getPrototypeOf();
    // With a user's key, `state.users[key].x = 1` would otherwise write to `Object.prototype`.
    return prototype === null || name === '__proto__' ? undefined : Reflect.get(prototype, name, this.#own.proxy);
  }

  protected extraProperty(name: Name): TypeError {
    const problem = `cannot have the extra property '${String(name)}'`;
    return unsupported(this.draft.path, problem, 'use the methods of the collection, or a plain object');
  }
}

function descriptorOf(draft: Draft, key: unknown): PropertyDescriptor | undefined {
  return draft.has(key) ? { value: draft.get(key), writable: true, enumerable: true, configurable: true } : undefined;
}

class ObjectTraps extends Traps<KeyedDraft> {
  protected read(name: Name): unknown {
    const { draft } = this;
    const value = draft.get(name);
    return value !== undefined || draft.has(name) ? value : this.inherited(name);
  }

  set(_: object, name: Name, value: unknown): boolean {
    const { draft } = this;
    if (name !== '__proto__') draft.set(name, value);
    // Assigning a primitive to `__proto__` does nothing, which loses the value.
    else if (draft.scope.isStrict || typeof value === 'object') throw protoKey(draft.path);
    return true;
  }

  override has(target: object, name: Name): boolean {
    return this.draft.has(name) || (this.getPrototypeOf() !== null && super.has(target, name));
  }

  deleteProperty(_: object, name: Name): boolean {
    this.draft.delete(name);
    return true;
  }

  ownKeys(): Name[] {
    const { draft } = this;
    draft.isListed = true;
    if (draft.added === undefined) return [...draft.keys()] as Name[];
    // An object lists its integer keys first, in ascending order.
    return Reflect.ownKeys(Object.fromEntries(Array.from(draft.keys(), (key) => [key, true])));
  }

  getOwnPropertyDescriptor(_: object, name: Name): PropertyDescriptor | undefined {
    return descriptorOf(this.draft, name);
  }
}

class ArrayTraps extends Traps<ArrayDraft> {
  protected read(name: Name): unknown {
    const { draft } = this;
    if (name === 'length') return draft.length;
    const index = indexOf(name);
    if (index !== undefined) return draft.get(index);
    return !draft.scope.isLegacy && Object.hasOwn(listMethods, name) ? listMethods[name] : this.inherited(name);
  }

  set(_: object, name: Name, value: unknown): boolean {
    const { draft } = this;
    if (name === 'length') {
      this.#resize(Number(value));
      return true;
    }
    const index = indexOf(name);
    if (index === undefined) throw this.extraProperty(name);
    if (index >= draft.length) this.#resize(index + 1);
    draft.set(index, value);
    return true;
  }

  override has(target: object, name: Name): boolean {
    const index = indexOf(name);
    return index === undefined ? super.has(target, name) : this.draft.has(index);
  }

  deleteProperty(_: object, name: Name): boolean {
    if (name === 'length') return false;
    const index = indexOf(name);
    if (index === undefined) throw this.extraProperty(name);
    this.draft.deleteItem(index);
    return true;
  }

  ownKeys(): Name[] {
    const indexes = [...this.draft.keys()] as number[];
    return [...indexes.sort((a, b) => a - b).map(String), 'length'];
  }

  getOwnPropertyDescriptor(_: object, name: Name): PropertyDescriptor | undefined {
    const { draft } = this;
    if (name === 'length') return { value: draft.length, writable: true, enumerable: false, configurable: false };
    const index = indexOf(name);
    return index === undefined ? undefined : descriptorOf(draft, index);
  }

  #resize(length: number): void {
    const { draft } = this;
    if (length === draft.length) return;
    if (length >>> 0 !== length || length > Math.max(draft.length, maxArrayLength)) {
      const advice = `an array holds up to ${maxArrayLength} items, so use a Map for large keys`;
      throw unsupported(draft.path, `cannot have the length ${length}`, advice);
    }
    draft.resize(length);
  }
}

class CollectionTraps extends Traps<KeyedDraft> {
  protected read(name: Name): unknown {
    const { draft } = this;
    if (name === 'size') return draft.size;
    if (name === 'constructor' || name === Symbol.toStringTag) rejectMisreadingOf(draft);
    const methods = draft.kind === 'map' ? mapMethods : setMethods;
    // Bound, because a handler may pass a method on, as in `ids.filter(state.known.has)`.
    if (Object.hasOwn(methods, name)) return (methods[name] as () => unknown).bind(draft.proxy);
    return this.inherited(name);
  }

  set(_: object, name: Name): boolean {
    throw this.extraProperty(name);
  }
}
