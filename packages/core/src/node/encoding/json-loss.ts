import { isBoxedPrimitive, isMap, isNativeError, isRegExp, isSet } from 'node:util/types';

/** A part of a value that JSON cannot represent. */
export interface JsonLoss {
  /**
   * Where the unsupported part is within the value, in JavaScript notation such as `.items[2].tags`. Empty if it is the
   * whole value.
   */
  path: string;
  /** Describes the unsupported value in words for an error message, such as `a Map` or `NaN`. */
  readonly what: string;
}

/**
 * Finds the first part of `value` that `JSON.stringify` would lose or reject. An object with `toJSON` chooses its own
 * form and is not inspected. Properties that are `undefined` or functions count as absent, and a class instance as its
 * own properties.
 *
 * Pass `ancestors`, an empty set, unless the value is known to have no cycle. Without it nothing is allocated for a
 * valid value, which matters on the write path.
 */
export function findJsonLoss(value: unknown, ancestors?: Set<object>): JsonLoss | null {
  if (typeof value === 'string' || typeof value === 'boolean' || value === null) return null;
  if (typeof value === 'number') return Number.isFinite(value) ? null : { path: '', what: String(value) };
  if (value === undefined) return { path: '', what: 'undefined' };
  if (typeof (value as { toJSON?: unknown }).toJSON === 'function') return null;
  if (typeof value !== 'object') {
    return { path: '', what: typeof value === 'bigint' ? 'a BigInt' : `a ${typeof value}` };
  }
  if (ancestors?.has(value)) return { path: '', what: 'a circular reference' };
  ancestors?.add(value);
  const loss = Array.isArray(value) ? inArray(value, ancestors) : inObject(value, ancestors);
  ancestors?.delete(value);
  return loss;
}

function inArray(items: readonly unknown[], ancestors: Set<object> | undefined): JsonLoss | null {
  for (let i = 0; i < items.length; i++) {
    const loss = findJsonLoss(items[i], ancestors);
    if (loss !== null) return below(`[${i}]`, loss);
  }
  return null;
}

function inObject(object: object, ancestors: Set<object> | undefined): JsonLoss | null {
  if (Object.getPrototypeOf(object) !== Object.prototype) {
    if (isBoxedPrimitive(object)) return findJsonLoss(object.valueOf());
    const type = opaqueType(object);
    if (type !== null) return { path: '', what: `${/^[AEIO]/.test(type) ? 'an' : 'a'} ${type}` };
  }
  for (const key in object) {
    const value = (object as Record<string, unknown>)[key];
    if (typeof value === 'string' || value === undefined || typeof value === 'function') continue;
    if (!Object.hasOwn(object, key)) continue;
    const loss = findJsonLoss(value, ancestors);
    if (loss !== null) return below(/^[A-Za-z_$][\w$]*$/.test(key) ? `.${key}` : `[${JSON.stringify(key)}]`, loss);
  }
  return null;
}

/** The name of a built-in type whose content is not in its properties; null for any other object. */
function opaqueType(object: object): string | null {
  const tag = Object.prototype.toString.call(object);
  if (tag === '[object Object]') return null;
  const isKnown =
    isMap(object) || isSet(object) || isRegExp(object) || isNativeError(object) || ArrayBuffer.isView(object);
  // Other built-in types, such as ArrayBuffer and Promise, have no own properties, unlike a user's class with a custom
  // tag.
  return isKnown || Object.keys(object).length === 0 ? tag.slice('[object '.length, -1) : null;
}

function below(step: string, loss: JsonLoss): JsonLoss {
  loss.path = step + loss.path;
  return loss;
}
