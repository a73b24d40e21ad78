import { isUint8Array } from 'node:util/types';
import { RaftError } from '@raft/base';
import { jsonProblem, maxJsonDepth } from '../json.js';
import type { KvTxn } from '../txn-types.js';

/**
 * The value as the map stores it: bytes, or JSON made of this realm's plain objects. Other plain data is copied into
 * that form: objects of another realm, database rows and other instances that hold their content in their own
 * properties. Properties that are `undefined` are left out. Throws, with the path, for a part that a reader would not
 * get back.
 *
 * It also converts the steps of logged commands, so its result for the values of a definition must never change.
 *
 * @internal
 */
export function plainValue<V>(value: V, path: string): V {
  if (value === undefined || isUint8Array(value) || jsonProblem(value) === undefined) return value;
  // The copy has the same fields, so it is still a `V`.
  return copyOf(value, path, []) as V;
}

/**
 * Returns a deep copy of `value`, as a read would return it after a write. `structuredClone` is not suitable: under
 * Jest, its copies belong to another realm.
 */
export function storedCopy<V>(value: V, path = 'value'): V {
  if (value === undefined) return value;
  return isUint8Array(value) ? (Buffer.from(value) as V) : JSON.parse(JSON.stringify(plainValue(value, path)));
}

/** Copies a step or condition together with its value, because the caller may change the originals before they are sent. */
export function withOwnValue<T extends object>(item: T, path?: string): T {
  if (typeof item !== 'object' || item === null) return item;
  return 'value' in item ? { ...item, value: storedCopy(item.value, path) } : { ...item };
}

/**
 * An object that consists of at most this many values is copied each time it occurs, because caching its copy would
 * cost about as much.
 */
const fewParts = 16;

/**
 * Like `withOwnValue`, for a long list whose values have passed `plainValue`. The copies share strings and large
 * objects as the originals do. Otherwise many jobs that refer to one template could take a thousand times the memory of
 * their list.
 */
export function withOwnValues<T extends { readonly value: unknown }>(items: readonly T[]): T[] {
  const copies = new Map<object, unknown>();
  let parts = 0;
  function copy(value: unknown, key: string | number): unknown {
    const partsBefore = parts++;
    if (typeof value !== 'object' || value === null) return value;
    if (copies.has(value)) return copies.get(value);
    // A `toJSON` method decides what is stored, even one that is not enumerable. If the method takes the property's key
    // as an argument, its result may differ by key, so that copy is not shared.
    const { toJSON } = value as { readonly toJSON?: unknown };
    const isOpaque = isUint8Array(value) || typeof toJSON === 'function';
    const made = isOpaque ? storedAt(key, value) : copyParts(value);
    const takesKey = typeof toJSON === 'function' && toJSON.length > 0;
    if (isOpaque ? !takesKey : parts - partsBefore > fewParts) copies.set(value, made);
    return made;
  }
  function copyParts(value: object): object {
    if (Array.isArray(value)) return Array.from(value, (item, i) => copy(item, i) ?? null);
    const fields = Object.entries(value).map(([name, field]) => [name, copy(field, name)]);
    return Object.fromEntries(fields.filter(([, field]) => field !== undefined));
  }
  return items.map((item) => ({ ...item, value: copy(item.value, 'value') }));
}

/** What is stored for a field; undefined if JSON leaves it out. */
function storedAt(key: string | number, value: object): unknown {
  return isUint8Array(value) ? storedCopy(value) : Object.values(JSON.parse(JSON.stringify({ [key]: value })))[0];
}

/** Applies `plainValue` to the conditions and steps. Whatever is malformed is left to the check of the command. */
export function plainTxn<V>(txn: KvTxn<V>): KvTxn<V> {
  const lists = Object.entries(txn).map(([name, list]: [string, unknown]) => {
    if (!Array.isArray(list)) return [name, list];
    const items = list.map((item: { readonly value?: unknown } | null, i) => {
      const value = plainValue(item?.value, `${name}[${i}].value`);
      return value === item?.value ? item : { ...item, value };
    });
    return [name, items];
  });
  return Object.fromEntries(lists);
}

function copyOf(value: unknown, path: string, ancestors: object[]): unknown {
  if (value === null || typeof value === 'string' || typeof value === 'boolean') return value;
  if (typeof value === 'number' && Number.isFinite(value)) return value;
  if (typeof value === 'number' || value === undefined) throw notJson(path, String(value), 'use null');
  if (typeof value === 'bigint') throw notJson(path, 'a BigInt', 'convert it to a string');
  if (typeof value !== 'object') throw notJson(path, `a ${typeof value}`, 'leave it out');
  if (ancestors.includes(value)) throw notJson(path, 'a circular reference', 'leave it out');
  if (ancestors.length === maxJsonDepth) {
    throw rejected(path, `a value must not be nested more than ${maxJsonDepth} levels deep, as ${path} is`);
  }
  ancestors.push(value);
  const copy = Array.isArray(value)
    ? Array.from(value, (item, i) => copyOf(item, `${path}[${i}]`, ancestors))
    : Object.fromEntries(
        fieldsOf(value, path).map(([name, item]) => [name, copyOf(item, below(path, name), ancestors)]),
      );
  ancestors.pop();
  return copy;
}

function fieldsOf(object: object, path: string): [string, unknown][] {
  const type = Object.prototype.toString.call(object).slice('[object '.length, -1);
  if (isUint8Array(object) || type === 'ArrayBuffer') {
    throw notJson(
      path,
      named(object, type),
      'bytes must be a Uint8Array that is the whole value, or text such as base64',
    );
  }
  if (type === 'Date') throw notJson(path, 'a Date', 'convert it with toISOString() or getTime()');
  if (typeof (object as { readonly toJSON?: unknown }).toJSON === 'function') {
    throw notJson(path, `${named(object, type)} with a toJSON method`, 'call that, and store its result');
  }
  const fields = Object.entries(object);
  const isBuiltIn = type !== 'Object' && Object.getPrototypeOf(object) !== null;
  if (isBuiltIn || hidesContent(object, fields.length > 0)) {
    throw notJson(
      path,
      named(object, type),
      'its content is not in its own properties, so copy it to a plain object or an array',
    );
  }
  return fields.filter(([, value]) => value !== undefined);
}

/** Whether JSON would lose the object's content: it inherits data or getters, or has methods but no own fields. */
function hidesContent(object: object, hasFields: boolean): boolean {
  for (let above = Object.getPrototypeOf(object); above !== null; above = Object.getPrototypeOf(above)) {
    // This is `Object.prototype`, of whichever realm.
    if (Object.hasOwn(above, 'isPrototypeOf')) return false;
    const inherited = Object.entries(Object.getOwnPropertyDescriptors(above)).filter(
      ([name]) => name !== 'constructor' && !Object.hasOwn(object, name),
    );
    if (inherited.some(([, { value }]) => !hasFields || typeof value !== 'function')) return true;
  }
  return false;
}

function named(object: object, type: string): string {
  const name = object.constructor?.name || type;
  return name === 'Object' ? 'an object' : `${/^[AEIO]/.test(name) ? 'an' : 'a'} ${name}`;
}

function below(path: string, name: string): string {
  return /^[A-Za-z_$][\w$]*$/.test(name) ? `${path}.${name}` : `${path}[${JSON.stringify(name)}]`;
}

function notJson(path: string, what: string, next: string): RaftError {
  return rejected(path, `${path} is ${what}, which is not JSON: ${next}`);
}

function rejected(path: string, problem: string): RaftError {
  const error = new RaftError('RAFT_INVALID_COMMAND', `the command was not proposed: ${problem}`, {
    details: { path },
  });
  problems.set(error, problem);
  return error;
}

const problems = new WeakMap<object, string>();

/** For an error of `plainValue`, what is wrong with the value. */
export function plainValueProblemOf(error: unknown): string | undefined {
  return problems.get(Object(error));
}
