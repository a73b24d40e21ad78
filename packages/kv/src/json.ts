/** Any JSON value. */
export type JsonValue =
  null | boolean | number | string | readonly JsonValue[] | { readonly [name: string]: JsonValue };

/**
 * `T` if all its fields are JSON. An interface has no index signature, so it is never a `JsonValue`; it is checked
 * field by field instead. Types with methods, such as `Date` and `Map`, do not pass.
 */
export type JsonFields<T> = { readonly [K in keyof T]: JsonField<T[K]> } & object;

type JsonField<T> = T extends JsonValue | undefined ? T : T extends (...args: never) => unknown ? never : JsonFields<T>;

/**
 * What a map with values of type `V` accepts for writing. That is `V`; and if `V` is any JSON, as it is by default,
 * also bytes and a `T` whose fields are JSON, such as an interface.
 */
export type KvInput<V, T> =
  V | (Accepting<V> extends Accepting<JsonValue> ? Uint8Array | (T & Exclude<JsonField<T>, undefined>) : never);

/**
 * Like `KvInput`, for the steps of a transaction. Each has a type of its own, so the fields of an object are checked
 * only at run time.
 */
export type KvStepInput<V> = V | (Accepting<V> extends Accepting<JsonValue> ? Uint8Array | DataObject : never);

/** Tests `JsonValue extends V` with `V` on the left, which keeps a `KvClient<V>` assignable to one with a wider `V`. */
interface Accepting<in V> {
  readonly accept: (value: V) => void;
}

/** Excludes a `Date`, a `Map`, a function and the like. */
type DataObject = object & {
  readonly toJSON?: never;
  readonly [Symbol.toStringTag]?: never;
  readonly [Symbol.hasInstance]?: never;
};

/** Deeper values are rejected: serialization recurses, and the stack limit differs between nodes. */
export const maxJsonDepth = 100;

/**
 * Returns why `value` would not survive a JSON round trip, or `undefined` if it would. It decides the result of logged
 * commands, so what it accepts must never change. The client converts other plain data first.
 */
export function jsonProblem(value: unknown, depth = 0): string | undefined {
  if (value === null || typeof value === 'boolean' || typeof value === 'string') return undefined;
  if (typeof value === 'number') {
    return Number.isFinite(value) ? undefined : `${value} is not a JSON number: it is too large, or not a number`;
  }
  if (typeof value !== 'object') return `a value of type ${typeof value} is not JSON`;
  if (depth === maxJsonDepth) return `a value must not be nested more than ${maxJsonDepth} levels deep`;
  if (Array.isArray(value)) return firstProblem(value, depth + 1);
  const prototype: unknown = Object.getPrototypeOf(value);
  if (prototype !== Object.prototype && prototype !== null) return 'only plain objects are JSON';
  return firstProblem(Object.values(value), depth + 1);
}

function firstProblem(values: readonly unknown[], depth: number): string | undefined {
  // Loop by index, so that a hole in a sparse array is seen as `undefined` and rejected. JSON would turn it into null.
  for (let i = 0; i < values.length; i++) {
    const problem = jsonProblem(values[i], depth);
    if (problem !== undefined) return problem;
  }
  return undefined;
}

/** Deep equality that ignores the order of object keys. */
export function jsonEqual(a: JsonValue, b: JsonValue): boolean {
  if (a === b) return true;
  if (a === null || b === null || typeof a !== 'object' || typeof b !== 'object') return false;
  if (isArray(a) || isArray(b)) {
    return isArray(a) && isArray(b) && a.length === b.length && a.every((value, i) => jsonEqual(value, b[i]!));
  }
  const names = Object.keys(a);
  return (
    names.length === Object.keys(b).length &&
    names.every((name) => Object.hasOwn(b, name) && jsonEqual(a[name]!, b[name]!))
  );
}

/** `Array.isArray` that narrows read-only arrays too. */
const isArray: (value: JsonValue) => value is readonly JsonValue[] = Array.isArray;
