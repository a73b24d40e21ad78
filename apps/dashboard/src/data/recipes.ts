import { kindPrefix, namespaceLength, type RecipeKind, recipePrefix } from '@raft/kv/internal';
import type { Polled } from '../use-poll.js';
import { type Entry, type Page, useQuery } from './map.js';

/** The keys of one kind of recipe that the caller may read, in all namespaces. `start` is how their names begin. */
export function useRecipeKeys(
  kind: RecipeKind,
  { start = '', ...page }: { readonly limit: number; readonly start?: string; readonly after?: string | undefined },
): Polled<Page> {
  const name = recipePrefix(kind, start).slice(kindPrefix(kind).length, -1);
  return useQuery<Page>({ type: 'queue', read: 'recipes', kind, name, dated: true, ...page });
}

/** Drops the recipes' own keys, which change all the time, unless `prefix` lies among them. */
export function withoutRecipeKeys<T extends Entry>(prefix: string, entries: T[]): T[] {
  return namespaceLength(prefix) >= 0 ? entries : entries.filter(({ key }) => namespaceLength(key) < 0);
}

/** Groups entries by the prefix of their recipe, and keeps their order. */
export function byRecipe(kind: RecipeKind, entries: readonly Entry[] = []): [prefix: string, entries: Entry[]][] {
  const groups = new Map<string, Entry[]>();
  for (const entry of entries) {
    const path = `${entry.key}/`;
    const prefix = path.slice(0, path.indexOf('/', namespaceLength(path) + kindPrefix(kind).length) + 1);
    groups.set(prefix, [...(groups.get(prefix) ?? []), entry]);
  }
  return [...groups];
}
