import { isTree, type Path } from '../path.js';
import type { Finding, Layer } from '../sources/layer.js';
import { isMasked, Secret } from '../values/secret.js';

/** The secrets that are the `***` of `describeConfig`. A node must not start with one: anybody could guess it. */
export function maskedSecrets(value: unknown, given: Layer, path: Path = []): Finding[] {
  if (value instanceof Secret ? isMasked(value) : typeof value === 'string' && /(?:^|\/\/)\*{3}@/.test(value)) {
    return [{ path, found: 'is masked as ***', must: 'be the real secret to start a node', ...given.originOf(path) }];
  }
  if (Array.isArray(value)) return value.flatMap((item, index) => maskedSecrets(item, given, [...path, index]));
  return Object.entries(isTree(value) ? value : {}).flatMap(([name, member]) =>
    maskedSecrets(member, given, [...path, name]),
  );
}
