import { keyOf, type Path, pathText, valueAt } from '../path.js';
import { type ConfigProblem, maxProblems } from '../problems.js';
import { isInSecret } from '../schema/catalog.js';
import { configSchema, type ResolvedConfig } from '../schema/config.js';
import type { Finding, Layer } from '../sources/layer.js';
import { advice } from './advice.js';
import { clusterRules } from './cluster.js';
import { brokenRule, unknownKey, wrongValue } from './describe.js';
import { type Fault, faultsIn, without } from './faults.js';
import { peerPortRules, secretRules } from './peer-port.js';
import { protectionRules } from './protection.js';
import { raftRules } from './raft.js';
import { keysIn, type Rule } from './rule.js';

/** The rules between keys. */
export const rules: readonly Rule[] = [...clusterRules, ...raftRules, ...protectionRules, ...secretRules];

/** The rules that are left to check, given whether the node is known to have a registry. */
export const rulesFor = (hasRegistry: boolean): readonly Rule[] =>
  rules.filter(({ needsRegistry }) => !(needsRegistry && hasRegistry));

/** A configuration is parsed too rarely to repay the code that zod would generate for it. */
const once = { jitless: true };

export interface ValidateOptions {
  /** The node gets its `discovery` in code, so the keys that need a registry need no `discovery.type`. Default false. */
  readonly hasOwnDiscovery?: boolean;
  /** Reject a members' port that would be open to anyone, as `createNode` does. Default false. */
  readonly checkPeerPort?: boolean;
  /** @internal No node runs with it, so it serves nothing and dials nothing. */
  readonly opensStoreOnly?: boolean;
}

export interface Validation {
  /** With every default. Keys with problems count as unset. */
  readonly config: ResolvedConfig;
  readonly problems: readonly ConfigProblem[];
  readonly warnings: readonly ConfigProblem[];
}

/** Finds all problems at once, except those that only follow from the `earlier` ones. */
export function validate(given: Layer, earlier: readonly Finding[], options: ValidateOptions = {}): Validation {
  const { hasOwnDiscovery = false, checkPeerPort = false, opensStoreOnly = false } = options;
  const result = configSchema.safeParse(given.values, once);
  const earlierKeys = new Set(earlier.map(({ path }) => pathText(keyOf(path))));
  const all = faultsIn(result.error?.issues ?? []);
  const faults = all.filter(
    ({ path }) => valueAt(given.values, path) !== undefined || !isAmong(earlierKeys, pathText(keyOf(path))),
  );
  // Only derived defaults are still missing.
  const config = (result.data ?? configSchema.parse(repaired(given, all), once)) as ResolvedConfig;
  const unreliable = new Set([...earlierKeys, ...all.map(({ path }) => pathText(keyOf(path)))]);
  const isReliable = (rule: Rule): boolean => ![rule.key, ...keysIn(rule)].some((key) => isAmong(unreliable, key));
  return {
    config,
    problems: [
      ...faults.slice(0, maxProblems + 1).map((fault) => described(fault, given)),
      ...brokenIn(
        config,
        [...rulesFor(hasOwnDiscovery), ...(checkPeerPort ? peerPortRules : [])].filter(
          (rule) => isReliable(rule) && !(opensStoreOnly && rule.concernsRunningNode),
        ),
        given,
      ),
    ],
    warnings: brokenIn(config, advice.filter(isReliable), given, 'should'),
  };
}

/** The rules that `config` breaks, with their origins in `given`. */
export function brokenIn(
  config: ResolvedConfig,
  among: readonly Rule[],
  given: Pick<Layer, 'originOf'>,
  verb?: 'should',
): ConfigProblem[] {
  const broken = among.filter((rule) => !rule.holds(config));
  return broken.map((rule) => brokenRule(rule, config, given.originOf(rule.key.split('.')), verb));
}

/** Whether `key` is one of `paths` or within one. The empty path contains every key. */
const isAmong = (paths: ReadonlySet<string>, key: string): boolean =>
  paths.has('') || key.split('.').some((_, index, names) => paths.has(names.slice(0, index + 1).join('.')));

/** The values without the faulty keys, so that the rules between the other keys can still be checked. */
function repaired({ values }: Layer, faults: readonly Fault[]): unknown {
  return { node_id: 'unknown', ...without(values, new Set(faults.map(({ path }) => JSON.stringify(keyOf(path))))) };
}

function described({ path, must }: Fault, given: Layer): ConfigProblem {
  const place = { path, ...given.originOf(path) };
  const value = valueAt(given.values, path);
  return must === null ? unknownKey(place, value, isBesideSecret(path, given)) : wrongValue(place, value, `be ${must}`);
}

/** In `{ cluster_secret: red,green: blue }`, the key `green` may be a part of the secret. */
function isBesideSecret(path: Path, given: Layer): boolean {
  const { source, line } = given.originOf(path);
  const parent = path.slice(0, -1);
  return Object.keys(valueAt(given.values, parent) ?? {}).some((name) => {
    const other = given.originOf([...parent, name]);
    const isOnSameLine = line !== null && other.line === line && other.source === source;
    return isOnSameLine && other.isQuoted !== true && isInSecret([...parent, name]);
  });
}
