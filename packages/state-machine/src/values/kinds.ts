/** Which objects can be stored, and what storing one would lose. */
import { isDeepStrictEqual, types } from 'node:util';

export type ContainerKind = 'object' | 'array' | 'map' | 'set';
export type Kind = ContainerKind | 'leaf';
/** An object that has contents, but no members. */
export type Leaf = Date | Uint8Array;

export function isObject(value: unknown): value is object {
  return typeof value === 'object' && value !== null;
}

/** Under Jest, `structuredClone` makes objects of another realm. Elsewhere these are this realm's prototypes. */
const cloned = {
  object: prototypeOfClone({}),
  array: prototypeOfClone([]),
  map: prototypeOfClone(new Map()),
  set: prototypeOfClone(new Set()),
  date: prototypeOfClone(new Date(0)),
};

function prototypeOfClone(value: object): object {
  return Object.getPrototypeOf(globalThis.structuredClone?.(value) ?? value);
}

/** Undefined for an object that cannot be stored. */
export function kindOf(value: object): Kind | undefined {
  const prototype = Object.getPrototypeOf(value);
  if (prototype === Object.prototype || prototype === cloned.object || prototype === null) return 'object';
  if (prototype === Array.prototype || prototype === cloned.array) return Array.isArray(value) ? 'array' : undefined;
  if (prototype === Map.prototype || prototype === cloned.map) {
    return types.isMap(value) || types.isProxy(value) ? 'map' : undefined;
  }
  if (prototype === Set.prototype || prototype === cloned.set) {
    return types.isSet(value) || types.isProxy(value) ? 'set' : undefined;
  }
  if (value instanceof Date || prototype === cloned.date) return types.isDate(value) ? 'leaf' : undefined;
  return value instanceof Uint8Array && types.isUint8Array(value) ? 'leaf' : undefined;
}

export function classOf(value: object): string {
  const prototype = Object.getPrototypeOf(value);
  const name: unknown = Object.getOwnPropertyDescriptor(prototype, 'constructor')?.value?.name;
  return typeof name === 'string' && name !== '' ? `is an instance of ${name}` : 'has a prototype of its own';
}

/** Bytes get their own memory: a `Buffer` from Node's pool would expose its neighbours through `buffer`. */
export function copyLeaf(leaf: Leaf): Leaf {
  if (types.isDate(leaf)) return new Date(leaf.getTime());
  const bytes = new Uint8Array(leaf);
  return Buffer.isBuffer(leaf) ? Buffer.from(bytes.buffer) : bytes;
}

/** The array index that a property name stands for, if any. */
export function indexOf(name: string | symbol): number | undefined {
  const index = typeof name === 'string' ? Number(name) : -1;
  return index >>> 0 === index && String(index) === name ? index : undefined;
}

/** Says what a snapshot would not keep of this object itself, apart from its members. */
export function lossOf(value: object, kind: Kind): string | undefined {
  if (kind === 'leaf') return lossOfLeaf(value as Leaf);
  // `Reflect.ownKeys` takes four times as long as these two lists.
  for (const name of Object.getOwnPropertyNames(value)) {
    if (kind === 'array' && name === 'length') continue;
    if (kind !== 'object' && (kind !== 'array' || indexOf(name) === undefined)) {
      if (kind === 'array' && isDetailOfMatch(value, name)) continue;
      return `has the extra property '${name}'`;
    }
    const descriptor = Object.getOwnPropertyDescriptor(value, name)!;
    if (!('value' in descriptor)) return `has a getter or setter for '${name}'`;
    if (!descriptor.enumerable) return `has the non-enumerable property '${name}'`;
  }
  const [symbol] = Object.getOwnPropertySymbols(value);
  return symbol && `has the key ${String(symbol)}`;
}

function lossOfLeaf(leaf: Leaf): string | undefined {
  const prototype = Object.getPrototypeOf(leaf);
  if (![Date.prototype, cloned.date, Uint8Array.prototype, Buffer.prototype].includes(prototype)) return classOf(leaf);
  // Listing the keys of bytes would make a string for each of them.
  const isBare = types.isDate(leaf) ? Reflect.ownKeys(leaf).length === 0 : isDeepStrictEqual(leaf, copyLeaf(leaf));
  return isBare ? undefined : 'has an extra property';
}

/** Programs store the result of `String.match` as a list of strings, and logs hold such commands. */
function isDetailOfMatch(array: object, name: string): boolean {
  const details = ['index', 'input', 'groups'];
  return [...details, 'indices'].includes(name) && details.every((detail) => Object.hasOwn(array, detail));
}
