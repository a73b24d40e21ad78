import { isTree, type Path, type Tree, valueAt } from '../path.js';
import type { Layer, Origin } from './layer.js';
import { secretTwin } from './secret-files.js';

/** Merges layers; later ones override earlier ones. */
export function merged(layers: readonly Layer[]): Layer {
  return {
    values: layers.reduce<Tree>((below, { values }) => overlaid(below, values, []), {}),
    originOf: (path) => originIn(layers, path),
  };
}

/** Groups are merged key by key; a list replaces a list; a secret and its `…_file` replace each other. */
function overlaid(below: Tree, above: Tree, path: Path): Tree {
  const result = new Map(Object.entries(below));
  for (const [name, value] of Object.entries(above)) {
    const memberPath = [...path, name];
    if (value === undefined) continue;
    const twin = secretTwin(path, name);
    if (twin !== undefined && above[twin] === undefined) result.delete(twin);
    const covered = result.get(name);
    result.set(name, isTree(covered) && isTree(value) ? overlaid(covered, value, memberPath) : value);
  }
  return Object.fromEntries(result);
}

/** The origin in the last layer that sets `path`; if none does, that of the closest parent. */
function originIn(layers: readonly Layer[], path: Path): Origin {
  for (let length = path.length; length > 0; length--) {
    const part = path.slice(0, length);
    const layer = layers.findLast(({ values }) => valueAt(values, part) !== undefined);
    if (layer !== undefined) return layer.originOf(part);
  }
  return layers[0]?.originOf([]) ?? { source: 'the configuration', line: null };
}
