import { isTree, type Tree, valueAt } from '../path.js';
import { keyPaths as paths } from '../schema/catalog.js';
import type { ResolvedConfig } from '../schema/config.js';
import { Secret } from '../values/secret.js';

/** The keys whose values differ between two configurations. */
export function changedKeys(before: ResolvedConfig, after: ResolvedConfig): string[] {
  return paths.filter((path) => comparable(valueIn(before, path)) !== comparable(valueIn(after, path)));
}

/** `config`, but with the values that `keys` have in `other`. */
export function withValuesOf(config: ResolvedConfig, other: ResolvedConfig, keys: readonly string[]): ResolvedConfig {
  const result = keys.reduce<Tree>((tree, key) => withValue(tree, key.split('.'), valueIn(other, key)), config);
  // Every value comes from the same key of a configuration.
  return result as ResolvedConfig;
}

const valueIn = (config: ResolvedConfig, path: string): unknown => valueAt(config, path.split('.'));

function withValue(tree: Tree, [name = '', ...rest]: readonly string[], value: unknown): Tree {
  const inner = tree[name];
  return { ...tree, [name]: rest.length === 0 ? value : withValue(isTree(inner) ? inner : {}, rest, value) };
}

/** Text that is equal for equal values. It contains secrets: never show it. */
function comparable(value: unknown): string | undefined {
  return JSON.stringify(value, function (this: Tree, name: string): unknown {
    const member = this[name];
    return member instanceof Secret ? member.reveal() : member;
  });
}
