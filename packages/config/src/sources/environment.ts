import { closestMatch } from '@raft/base/helpers';
import { isTree, keyOf, valueAt } from '../path.js';
import { catalogKey, keyPaths } from '../schema/catalog.js';
import type { Environment } from './expand.js';
import type { Layer, Report } from './layer.js';

const prefix = 'RAFT_';

type MutableTree = Record<string, unknown>;

/** The keys that `RAFT_<GROUP>__<KEY>` and `RAFT_<KEY>` set, as text. */
export function environmentLayer(environment: Environment): Layer {
  const values: MutableTree = {};
  for (const [name, text] of Object.entries(environment)) {
    const path = pathOf(name);
    if (path !== undefined && text !== undefined) put(values, path, text);
  }
  return {
    values,
    originOf: (path) => ({ source: path.length === 0 ? 'the environment' : variableOf(keyOf(path)), line: null }),
  };
}

/**
 * Reports variables that set nothing, but resemble one that does. `used` are those that a file refers to. It is an error if
 * the data would lie elsewhere or unencrypted, and otherwise a warning, because the variable may be the application's.
 */
export function reportNearMisses(
  environment: Environment,
  used: ReadonlySet<string>,
  given: Layer,
  report: Report,
): void {
  const isMissed = (key = ''): boolean =>
    /^storage\.(path|type)$|^security\.(enable_encryption|encryption_key)$/.test(key) &&
    [key, `${key}_file`].every((one) => valueAt(given.values, one.split('.')) === undefined);
  for (const [name, text] of Object.entries(environment)) {
    if (text === undefined || !/^raft_/i.test(name) || pathOf(name) !== undefined || used.has(name)) continue;
    if (isServiceLink(name, text)) continue;
    const rest = name
      .slice(prefix.length)
      .toLowerCase()
      .replace(/^consensus_/, '');
    const nearest = meantBy(rest);
    if (nearest === undefined && !/^(security|admin_api|etcd_api)(_|$)/.test(rest)) continue;
    const must = `be named ${nearest === undefined ? 'RAFT_<GROUP>__<KEY>' : variableOf(nearest.split('.'))}`;
    const place = { path: [], source: name, line: null, ...(nearest !== undefined && { nearest }) };
    report({
      ...place,
      subject: 'the variable',
      found: 'is ignored',
      must,
      // A program may pass `RAFT_ENCRYPTION_KEY` to `encryptedStorage` itself.
      severity: isMissed(nearest) && rest !== 'encryption_key' ? 'error' : 'warning',
    });
  }
}

/** The variable that sets the key at `path`. */
export const variableOf = (path: readonly string[]): string => `${prefix}${path.join('__').toUpperCase()}`;

/** Kubernetes sets these for every service whose name begins with `raft`. */
const isServiceLink = (name: string, text: string): boolean =>
  /_SERVICE_(HOST$|PORT)|_PORT_\d+_(TCP|UDP|SCTP)/.test(name) ||
  (name.endsWith('_PORT') && /^(tcp|udp|sctp):\/\//.test(text));

const letters = (name: string): string => name.replace(/[^a-z0-9]/g, '');

/**
 * Keys by the letters of their path, with or without its leading groups. A single word is too little to go by:
 * `RAFT_TOKEN` and `RAFT_ENDPOINT` are the CLI's.
 */
const keysByLetters = new Map([
  ...keyPaths.toReversed().flatMap((path) => {
    const tails = path.split('.').map((_, index, parts) => parts.slice(index).join('_'));
    return tails.filter((tail) => tail === path || tail.includes('_')).map((tail) => [letters(tail), path] as const);
  }),
  ['encryptionkey', 'security.encryption_key'],
  ['certfile', 'security.cert_file'],
  ['keyfile', 'security.key_file'],
  ['cafile', 'security.ca_file'],
  ['loglevel', 'observability.logging.level'],
  ['datadir', 'storage.path'],
  ['port', 'bind_port'],
]);

function meantBy(name: string): string | undefined {
  const wanted = letters(name);
  const maxDistance = wanted.length < 4 ? 0 : wanted.length < 10 ? 1 : 2;
  return keysByLetters.get(closestMatch(wanted, keysByLetters.keys(), maxDistance) ?? '');
}

function pathOf(name: string): string[] | undefined {
  if (!name.startsWith(prefix)) return undefined;
  const path = name.slice(prefix.length).toLowerCase().split('__');
  return path.length > 1 || (!name.includes('.') && catalogKey(path[0]!) !== undefined) ? path : undefined;
}

function put(tree: MutableTree, [name = '', ...rest]: readonly string[], value: unknown): void {
  if (rest.length === 0) {
    tree[name] = value;
    return;
  }
  // Only this function fills the tree, so every subtree is mutable.
  const inner = isTree(tree[name]) ? (tree[name] as MutableTree) : {};
  tree[name] = inner;
  put(inner, rest, value);
}
