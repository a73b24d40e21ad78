import { isBoxedPrimitive, isDate, isMap, isRegExp, isSet } from 'node:util/types';

/** A part of a value that JSON cannot represent. */
export interface JsonLoss {
  /**
   * Where the unsupported part is within the value, in JavaScript notation such as `.items[2].tags`. Empty if it is the
   * whole value.
   */
  path: string;
  /** Describes the unsupported value in words for an error message, such as `a Map` or `NaN`. */
  readonly what: string;
  /** The call that makes it a JSON value, if there is a usual one. */
  readonly conversion?: string;
}

/** What `findJsonLoss` looks for. */
export interface LossSearch {
  /** Whether a `Date`, `Buffer` or `Temporal` value counts, which JSON turns into another type. */
  readonly isExact: boolean;
  /** An empty set, unless the value is known to have no cycle. */
  readonly ancestors?: Set<object>;
}

export const exact: LossSearch = { isExact: true };
export const lenient: LossSearch = { isExact: false };

/**
 * Finds the first part of `value` that `JSON.stringify` would lose or reject. A user's object with `toJSON` chooses its own
 * form and is not inspected. Properties that are `undefined` or functions count as absent, and a class instance as its
 * own properties.
 *
 * Without `ancestors` nothing is allocated for a valid value, which matters on the write path.
 */
export function findJsonLoss(value: unknown, search: LossSearch = exact): JsonLoss | null {
  if (typeof value === 'string' || typeof value === 'boolean' || value === null) return null;
  if (typeof value === 'number') return Number.isFinite(value) ? null : { path: '', what: String(value) };
  if (value === undefined) return { path: '', what: 'undefined' };
  const { toJSON } = value as { toJSON?: unknown };
  if (typeof toJSON === 'function') return search.isExact ? changedType(value, toJSON) : null;
  if (typeof value !== 'object') {
    return { path: '', what: typeof value === 'bigint' ? 'a BigInt' : `a ${typeof value}` };
  }
  const { ancestors } = search;
  if (ancestors?.has(value)) return { path: '', what: 'a circular reference' };
  ancestors?.add(value);
  const loss = Array.isArray(value) ? inArray(value, search) : inObject(value, search);
  ancestors?.delete(value);
  return loss;
}

function changedType(value: unknown, toJSON: unknown): JsonLoss | null {
  if (toJSON === Buffer.prototype.toJSON) return { path: '', what: 'a Buffer', conversion: "toString('base64')" };
  const tag = (value as { [Symbol.toStringTag]?: unknown })[Symbol.toStringTag];
  if (typeof tag === 'string' && tag.startsWith('Temporal.'))
    return { path: '', what: `a ${tag}`, conversion: 'toString()' };
  // A date of another realm, as under Jest, has another `toJSON`.
  const isPlainDate = toJSON === Date.prototype.toJSON || (isDate(value) && !((value as object) instanceof Date));
  return isPlainDate ? { path: '', what: 'a Date', conversion: 'toISOString() or getTime()' } : null;
}

function inArray(items: readonly unknown[], search: LossSearch): JsonLoss | null {
  for (let i = 0; i < items.length; i++) {
    const loss = findJsonLoss(items[i], search);
    if (loss !== null) return below(`[${i}]`, loss);
  }
  return null;
}

function inObject(object: object, search: LossSearch): JsonLoss | null {
  if (Object.getPrototypeOf(object) !== Object.prototype) {
    if (isBoxedPrimitive(object)) return findJsonLoss(object.valueOf());
    const type = opaqueType(object);
    if (type !== null) return { path: '', what: `${/^[AEIO]/.test(type) ? 'an' : 'a'} ${type}` };
  }
  for (const key in object) {
    const value = (object as Record<string, unknown>)[key];
    if (typeof value === 'string' || value === undefined || typeof value === 'function') continue;
    if (!Object.hasOwn(object, key)) continue;
    const loss = findJsonLoss(value, search);
    if (loss !== null) return below(/^[A-Za-z_$][\w$]*$/.test(key) ? `.${key}` : `[${JSON.stringify(key)}]`, loss);
  }
  return null;
}

/** The name of a built-in type whose content is not in its properties; null for any other object. */
function opaqueType(object: object): string | null {
  const tag = Object.prototype.toString.call(object);
  if (tag === '[object Object]') return null;
  const isKnown =
    isMap(object) || isSet(object) || isRegExp(object) || Error.isError(object) || ArrayBuffer.isView(object);
  // Other built-in types, such as ArrayBuffer and Promise, have no own properties, unlike a user's class with a custom
  // tag.
  return isKnown || Object.keys(object).length === 0 ? tag.slice('[object '.length, -1) : null;
}

function below(step: string, loss: JsonLoss): JsonLoss {
  loss.path = step + loss.path;
  return loss;
}
