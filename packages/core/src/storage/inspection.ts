import { readSync } from 'node:fs';
import { isDeepStrictEqual } from 'node:util';
import type { StoreErrors } from './errors.js';

/** `length` bytes of a file from `position`; fewer where it ends. */
export function readAt(descriptor: number, position: number, length: number): Buffer {
  const bytes = Buffer.allocUnsafe(length);
  return bytes.subarray(0, readSync(descriptor, bytes, 0, length, position));
}

/**
 * Inspects files before their lock is held. Another process may be writing them, which can look like corruption: so a
 * finding, returned or thrown, counts only when a second inspection agrees.
 */
export function confirmed<Finding>(inspect: () => Finding | undefined, errors: StoreErrors): Finding | undefined {
  const attempt = (): { readonly finding?: Finding | undefined; readonly error?: unknown } => {
    try {
      return { finding: inspect() };
    } catch (error) {
      return { error };
    }
  };
  const first = attempt();
  if (first.finding === undefined && first.error === undefined) return undefined;
  const { finding, error } = attempt();
  if (String(error) !== String(first.error) || !isDeepStrictEqual(finding, first.finding)) throw errors.inUse();
  if (error !== undefined) throw error;
  return finding;
}
