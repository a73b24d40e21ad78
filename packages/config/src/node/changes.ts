import { isTree, type Tree, valueAt } from '../path.js';
import { keyPaths as paths } from '../schema/catalog.js';
import { configSchema, type ResolvedConfig } from '../schema/config.js';
import { Secret } from '../values/secret.js';

/** The keys whose values differ between two configurations. */
export function changedKeys(before: ResolvedConfig, after: ResolvedConfig): string[] {
  return paths.filter((path) => comparable(valueIn(before, path)) !== comparable(valueIn(after, path)));
}

let defaults: Tree | undefined;

/** Whether the key differs from its default. */
export function isSet(config: ResolvedConfig, key: string): boolean {
  defaults ??= configSchema.parse({ node_id: 'unknown' }, { jitless: true });
  return comparable(valueIn(config, key)) !== comparable(valueIn(defaults, key));
}

/** `config`, but with the values that `keys` have in `other`. */
export function withValuesOf(config: ResolvedConfig, other: ResolvedConfig, keys: readonly string[]): ResolvedConfig {
  return withValues(config, new Map(keys.map((key) => [key, valueIn(other, key)])));
}

/** `config`, but with these values, by key. The caller ensures that each has the type of its key. */
export function withValues(config: ResolvedConfig, values: ReadonlyMap<string, unknown>): ResolvedConfig {
  let tree: Tree = config;
  for (const [key, value] of values) tree = withValue(tree, key.split('.'), value);
  return tree as ResolvedConfig;
}

export const valueIn = (config: Tree, path: string): unknown => valueAt(config, path.split('.'));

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
