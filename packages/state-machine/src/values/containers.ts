/** One interface to objects, arrays, maps and sets. An array's keys are numbers. A set's keys are its members, and have no values. */
import { type ContainerKind, indexOf } from './kinds.js';

export type Visit = (key: unknown, value: unknown) => void;

export interface Access<T = object> {
  has(container: T, key: unknown): boolean;
  get(container: T, key: unknown): unknown;
  set(container: T, key: unknown, value: unknown): void;
  delete(container: T, key: unknown): void;
  /** In the order of iteration, and without the holes of an array. */
  keys(container: T): Iterable<unknown>;
  /** A container of the same type without entries. An array keeps its length. */
  empty(like: T): T;
}

type Properties = Record<PropertyKey, unknown>;

const properties = {
  has: (object: object, key: unknown): boolean => Object.hasOwn(object, key as PropertyKey),
  get: (object: object, key: unknown): unknown => (object as Properties)[key as PropertyKey],
  set(object: object, key: unknown, value: unknown): void {
    (object as Properties)[key as PropertyKey] = value;
  },
  delete: (object: object, key: unknown): void => void Reflect.deleteProperty(object, key as PropertyKey),
};

const object: Access = {
  ...properties,
  keys: Object.keys,
  empty: (like) => (Object.getPrototypeOf(like) === null ? Object.create(null) : {}),
};

const array: Access<unknown[]> = {
  ...properties,
  keys: (list) => (list.includes(undefined) ? Object.keys(list).flatMap((name) => indexOf(name) ?? []) : list.keys()),
  empty: (like) => new Array(like.length),
};

const map: Access<Map<unknown, unknown>> = {
  has: (entries, key) => entries.has(key),
  get: (entries, key) => entries.get(key),
  set: (entries, key, value) => void entries.set(key, value),
  delete: (entries, key) => void entries.delete(key),
  keys: (entries) => entries.keys(),
  empty: () => new Map(),
};

const set: Access<Set<unknown>> = {
  has: (members, key) => members.has(key),
  get: () => undefined,
  set: (members, key) => void members.add(key),
  delete: (members, key) => void members.delete(key),
  keys: (members) => members.keys(),
  empty: () => new Set(),
};

export const access: Readonly<Record<ContainerKind, Access>> = { object, array, map, set };

/** Every command runs this for each of its objects, and a generator would take several times as long. */
export function forEachEntry(container: object, kind: ContainerKind, visit: Visit): void {
  if (kind === 'object') for (const name of Object.keys(container)) visit(name, container[name as never]);
  else if (kind === 'map') for (const [key, value] of container as Map<unknown, unknown>) visit(key, value);
  else for (const key of access[kind].keys(container)) visit(key, kind === 'set' ? undefined : container[key as never]);
}

export function holesIn(list: readonly unknown[]): number {
  return list.includes(undefined) ? Math.max(0, list.length - Object.keys(list).length) : 0;
}
