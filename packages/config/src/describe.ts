import { isTree, type Path, pathText, type Tree } from './path.js';
import { catalogKey } from './schema/catalog.js';
import type { ResolvedConfig } from './schema/config.js';
import { secretTwin } from './sources/secret-files.js';
import { Secret, withoutCredentials } from './values/secret.js';

/**
 * A configuration in file notation, with every default: `150ms` instead of 150, and `***` for each secret. The result
 * is itself a valid configuration, but a node does not start with a masked secret.
 */
export function describeConfig(config: ResolvedConfig): Tree {
  const { raft, election, advanced } = config;
  const leaseMs = (raft.leader_lease_timeout ?? 0) * (1 + raft.max_clock_drift);
  // Such a lease is a derived default that is not in use. Written out, it would be rejected.
  const isUnused = !advanced.enable_leased_reads && leaseMs > (election.leader_stickiness ?? raft.election_timeout_min);
  return describedGroup(isUnused ? { ...config, raft: { ...raft, leader_lease_timeout: undefined } } : config, []);
}

function describedGroup(group: Tree, path: Path): Tree {
  const isFromFile = (name: string): boolean =>
    group[`${name}_file`] !== undefined && secretTwin(path, name) !== undefined;
  const members = Object.entries(group).filter(([name, value]) => value !== undefined && !isFromFile(name));
  return Object.fromEntries(members.map(([name, value]) => [name, described(value, [...path, name])]));
}

function described(value: unknown, path: Path): unknown {
  if (value instanceof Secret) return `${value}`;
  if (typeof value === 'string') return withoutCredentials(value).replaceAll('${', () => '$${');
  if (Array.isArray(value)) return value.map((item, index) => described(item, [...path, index]));
  if (isTree(value)) return describedGroup(value, path);
  if (typeof value !== 'number' || value === 0) return value;
  const type = catalogKey(pathText(path))?.type;
  return type === undefined || type.name === 'number' ? value : type.format(value);
}
