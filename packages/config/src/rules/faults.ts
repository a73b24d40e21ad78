import type * as z from 'zod';
import { isTree, type Path, type Tree } from '../path.js';

/** An invalid value, a missing value or an unknown key. */
export interface Fault {
  readonly path: Path;
  /** Completes "must be …"; null for an unknown key. */
  readonly must: string | null;
}

/** The schema's issues without duplicates: several checks may reject one value. */
export function faultsIn(issues: readonly z.core.$ZodIssue[]): Fault[] {
  const faults = new Map<string, Fault>();
  for (const issue of issues) {
    // Objects are parsed from YAML or JSON, whose names are strings and numbers.
    const path = issue.path as Path;
    const found =
      issue.code === 'unrecognized_keys'
        ? issue.keys.map((name) => ({ path: [...path, name], must: null }))
        : [{ path, must: issue.message }];
    for (const fault of found) faults.set(JSON.stringify(fault), fault);
  }
  return [...faults.values()];
}

/** `tree` without the keys in `paths`, each of which is the JSON of a list of names. */
export function without(tree: Tree, paths: ReadonlySet<string>, parent: readonly string[] = []): Tree {
  const members = Object.entries(tree).flatMap(([name, value]): [string, unknown][] => {
    const path = [...parent, name];
    if (paths.has(JSON.stringify(path))) return [];
    return [[name, isTree(value) ? without(value, paths, path) : value]];
  });
  return Object.fromEntries(members);
}
