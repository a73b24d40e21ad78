import type { RecipeKind } from './types.js';

export type { RecipeKind };
/** `@raft/coordination` keeps its keys under `_coordination/KIND/NAME/`, after the prefix of the client's namespace. */
export const recipesPrefix = '_coordination/';

/** The prefix of all recipes of one kind. */
export const kindPrefix = (kind: RecipeKind): string => `${recipesPrefix}${kind}/`;

/** The prefix of one recipe's keys. `/` is escaped, so that the keys of one name never lie under another's prefix. */
export function recipePrefix(kind: RecipeKind, name: string): string {
  return `${kindPrefix(kind)}${name.replace(/[%/]/g, encodeURIComponent)}/`;
}

/** The length of the namespace of a recipe's key; -1 for any other key. */
export const namespaceLength = (key: string): number => key.indexOf(recipesPrefix);

/** The name of the recipe whose keys have this prefix. */
export function recipeName(prefix: string): string {
  return prefix.slice(prefix.lastIndexOf('/', prefix.length - 2) + 1, -1).replace(/%2[5F]/g, decodeURIComponent);
}

/** The name as `NAME@NAMESPACE`, for metrics, the CLI and the console, which show all namespaces together. */
export function qualifiedName(prefix: string): string {
  const namespace = prefix.slice(0, namespaceLength(prefix));
  return namespace === '' ? recipeName(prefix) : `${recipeName(prefix)}@${namespace}`;
}

export function namespaceProblem(namespace: unknown): string | undefined {
  if (typeof namespace !== 'string' || namespace.length > 1_000 || /\p{Surrogate}/u.test(namespace)) {
    return 'a namespace must be well-formed text of at most 1000 characters';
  }
  return namespace.includes(recipesPrefix) ? `a namespace must not contain '${recipesPrefix}'` : undefined;
}

const contenderKey = new RegExp(`${recipesPrefix}(lock|read-write-lock|semaphore|election)/.+/\\d{16}$`, 's');

/** Whether the key belongs to a holder or waiter of a lock, semaphore or election, in any namespace. */
export const isContenderKey = (key: unknown): boolean => typeof key === 'string' && contenderKey.test(key);

const lockKinds = /^(?:lock|read-write-lock|semaphore|semaphore-permits|election|cron|node-cron)\//;

/** The part of the quota's `Account` that pays for a recipe's key. `at` is the length of the key's namespace. */
export function accountOf(key: string, at: number): 'data' | 'locks' | 'recipes' {
  const path = key.slice(at + recipesPrefix.length);
  if (path.startsWith('rate/')) return 'data';
  return lockKinds.test(path) ? 'locks' : 'recipes';
}
