import { closestMatch } from '@raft/base/helpers';
import { catalog, groupPaths } from './catalog.js';

const known = [...groupPaths, ...catalog.flatMap(({ keys }) => keys.map(({ path }) => path))];

const nameOf = (path: string): string => path.slice(path.lastIndexOf('.') + 1);
const parentOf = (path: string): string => path.slice(0, path.lastIndexOf('.') + 1);

const siblings = new Map(
  known.map(parentOf).map((parent) => [parent, known.filter((path) => parentOf(path) === parent)]),
);

/** The key or group that an unknown one was probably meant to be: in the same group, or else anywhere. */
export function nearestKey(unknown: string): string | null {
  const name = snakeCase(nameOf(unknown));
  const near = siblings.get(parentOf(unknown.replace(/\[\d+\]/g, '[]'))) ?? [];
  // The exact name in another group is a better guess than a similar one in this group.
  return closest(name, near, 0) ?? closest(name, known, 0) ?? closest(name, near, 3) ?? closest(name, known, 3);
}

/** The key or group with this path, allowing for a typing mistake in its last name. */
export const nearestSibling = (path: string): string | null =>
  closest(snakeCase(nameOf(path)), siblings.get(parentOf(path)) ?? [], 5);

/** Allows one mistake in every `lettersPerMistake` letters, or none for 0. */
function closest(name: string, paths: readonly string[], lettersPerMistake: number): string | null {
  if (name.length > 64) return null;
  const maxDistance = Math.max(1, Math.floor(name.length / lettersPerMistake));
  const match = lettersPerMistake === 0 ? name : closestMatch(name, paths.map(nameOf), maxDistance);
  return paths.find((path) => nameOf(path) === match) ?? null;
}

/** Code says `heartbeatInterval`, files say `heartbeat_interval`. */
export const snakeCase = (name: string): string =>
  name
    .replaceAll('-', '_')
    .replace(/(?<=[a-z])(?=[A-Z])/g, '_')
    .toLowerCase();
