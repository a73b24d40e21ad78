import { isObject, kindOf } from './kinds.js';

const isRecord = (value: unknown): value is Record<string, unknown> => isObject(value) && kindOf(value) === 'object';

/** The paths of the properties that `expected` has and `actual` lacks. The members of collections are data, and not fields. */
export function missingFields(expected: unknown, actual: unknown, path = 'state'): string[] {
  if (!isRecord(expected) || !isRecord(actual)) return [];
  return Object.entries(expected).flatMap(([name, value]) => {
    if (Object.hasOwn(actual, name)) return missingFields(value, actual[name], `${path}.${name}`);
    return value === undefined ? [] : [`${path}.${name}`];
  });
}
