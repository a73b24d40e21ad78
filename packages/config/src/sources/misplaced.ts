import { isTree, type Path, type Tree, valueAt } from '../path.js';
import { catalogKey, isGroup, isTopLevelName, keyPaths } from '../schema/catalog.js';
import { nearestSibling, snakeCase } from '../schema/nearest.js';
import type { ParsedDocument } from '../syntax/tree-builder.js';

/** A key or section of the node that is outside `consensus:`. */
export interface Misplaced {
  readonly path: Path;
  /** Its path below `consensus:`. */
  readonly belongs: string;
  /** `warning` if it may as well be the application's. */
  readonly severity: 'error' | 'warning';
}

/** Names such as `type` and `path` could be any program's; `enable_tls` is hardly a coincidence. */
const isDistinctive = (name: string): boolean => name.includes('_');

const nestedKeys = new Map(keyPaths.map((path) => [path.slice(path.lastIndexOf('.') + 1), path]));

/** Finds the node's settings among the members of `parent`, which may also hold the settings of an application. */
export function misplaced(document: ParsedDocument, parent: Path, sections: readonly string[]): Misplaced[] {
  const members = valueAt(document.content, parent);
  return Object.entries(isTree(members) ? members : {}).flatMap(([name, value]) => {
    const path = [...parent, name];
    if (sections.includes(name) || value === null) return [];
    const found = classify(name, value);
    return found === undefined || document.isAliased(path) ? [] : [{ path, ...found }];
  });
}

function classify(written: string, value: unknown): Omit<Misplaced, 'path'> | undefined {
  const name = snakeCase(written).replace(/^consensus\./, '');
  if (isTree(value)) {
    const group = nearestSibling(name);
    if (group === 'peers' && name === group) return { belongs: group, severity: 'warning' };
    return group !== null && isGroup(group) ? classifySection(group, value) : undefined;
  }
  if (catalogKey(name) !== undefined) return { belongs: name, severity: 'error' };
  const nested = isDistinctive(name) && !isTopLevelName(name) ? nestedKeys.get(name) : undefined;
  return nested === undefined ? undefined : { belongs: nested, severity: 'warning' };
}

function classifySection(group: string, section: Tree): Omit<Misplaced, 'path'> | undefined {
  const members = Object.entries(section);
  const known = members.flatMap(([name, value]) => {
    const path = nearestSibling(`${group}.${name}`);
    if (path === null || (isGroup(path) && !(isTree(value) && classifySection(path, value)))) return [];
    const type = catalogKey(path)?.type;
    // `storage: { type: s3 }` is not about this node.
    const isForeign =
      type?.choices !== undefined && typeof value === 'string' && !type.choices.includes(String(type.read?.(value)));
    return isForeign ? [] : [path.slice(group.length + 1)];
  });
  if (known.length === 0) return undefined;
  // Many applications have a section of that name.
  if (group === 'map') return { belongs: group, severity: 'warning' };
  const isAllKnown = known.length === members.length && known.some((name) => name !== 'enabled');
  // A section with foreign keys may be the application's, but ignoring these three is too dangerous to risk.
  const isSure = isAllKnown || (['security', 'admin_api', 'raft'].includes(group) && known.some(isDistinctive));
  return { belongs: group, severity: isSure ? 'error' : 'warning' };
}
