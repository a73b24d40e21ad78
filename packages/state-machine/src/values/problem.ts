import { isObject } from './kinds.js';

const shownKeys = 8;
const shownCharacters = 40;

export const useSupported = 'use only primitives, plain objects, arrays, Map, Set, Date and Uint8Array';

/** `path` starts with the name of the root. */
export function shownPath(path: readonly unknown[]): string {
  const keys = path
    .slice(0, shownKeys + 1)
    .map((key) => (isObject(key) || typeof key === 'function' ? '…' : String(key)));
  const shown = keys.map((key) => (key.length > shownCharacters ? `${key.slice(0, shownCharacters)}…` : key));
  return `${shown.join('.')}${path.length > keys.length ? '…' : ''}`;
}

/** The error for a value that cannot be stored. */
export function unsupported(path: readonly unknown[], problem: string, advice: string): TypeError {
  return new TypeError(`${shownPath(path)} ${problem}; ${advice}`);
}

export function protoKey(path: readonly unknown[]): TypeError {
  return unsupported(path, 'has the key __proto__', 'use a Map for keys that come from users');
}
