import { hostAndPort } from '@raft/base/helpers';
import { optionKeys } from './option-keys.js';
import * as optionNames from './option-names.js';

/** The command for each method that messages name, given the member's id and its `HOST:PORT`. */
const commands: Readonly<Record<string, (id: string, place: string) => string>> = {
  addNode: (id, place) => `raft member add ${id} ${place}`,
  removeNode: (id) => `raft member remove ${id}`,
  updateNode: (id, place) => `raft member update ${id} ${place}`,
  replaceNode: (id, place) => `raft member replace ${id} ${id} ${place}`,
  promoteNode: (id) => `raft member promote ${id}`,
  demoteNode: (id) => `raft member demote ${id}`,
  transferLeadership: () => 'raft leader transfer',
  recoverCluster: () => 'raft recover -c FILE',
  rekey: () => 'raft storage rekey -c FILE',
  why: () => 'raft why',
};

/** The full name of the key of each option that messages name. */
const keys: ReadonlyMap<string, string> = new Map([
  ...optionKeys,
  ...keysIn('', { ...optionNames.identityNames, ...optionNames.bufferNames }),
  ...keysIn('discovery.', optionNames.joiningNames),
  ...keysIn('raft.', optionNames.replayNames),
  ...keysIn('admin_api.', { ...optionNames.adminAccessNames, ...optionNames.adminLimitNames }),
  ['advertiseAddress', 'advertise_addr'],
  ['advertisePort', 'advertise_port'],
  ['maxMessageBytes', 'transport.max_message_size'],
  ['maxConnections', 'transport.max_connections'],
  ['clusterSecret', 'security.cluster_secret'],
  ['previousClusterSecrets', 'security.previous_cluster_secrets'],
  ['peerNames', 'security.peer_names'],
  ['keyPassphrase', 'security.key_passphrase'],
  ['skipVerify', 'security.skip_verify'],
  ['workerThread', 'storage.sqlite.worker_thread'],
  ['previousKeys', 'security.previous_encryption_keys'],
]);

/** Advice that is a different sentence for operators. */
const phrases: readonly (readonly [string, string])[] = [
  ['; await start() first', '; wait until it has started'],
  [': await start()', ': wait until it has started'],
  ['make a new RaftNode over its storage to run it again', 'start its process again'],
  ['make a new RaftNode', 'restart its process'],
  ['encryptedStorage(storage, { key }), or ', ''],
  ["backup({ consistency: 'local' })", '`raft backup FILE --stale`'],
  // The peer transport has an option of the same name.
  [
    'HTTP connections is reached; close some, or raise maxConnections',
    'HTTP connections is reached; close some, or raise admin_api.max_connections',
  ],
  ['protocol was refused: see maxConnections', 'protocol was refused: see etcd_api.max_connections'],
  // These messages have both names, because they also reach the users of `joinCluster` unchanged.
  [' (maxCommandBytes of a RaftNode)', ''],
  [' (maxMessageBytes of a transport)', ''],
  [' (maxBodyBytes of the admin API)', ''],
  ['the option access', 'admin_api.enable_auth'],
];

/** A method call, or a camelCase word that is not quoted and not part of a path. */
const names =
  /(?:\b(?:RaftNode|node)\.)?\b(\w+)\((?:'([^']*)'(?:, '([^']*)', (\d+))?)?\)|(?<![\w'"./-])[a-z]+(?:[A-Z][a-z]*)+(?![\w'"/-])/g;

/**
 * Rewrites a message of the library for operators: methods become `raft` commands, and options configuration keys.
 * @internal
 */
export function forOperators(message: string): string {
  const rephrased = phrases.reduce((text, [library, operator]) => text.replaceAll(library, operator), message);
  return rephrased.replace(names, (text, method?: string, id?: string, address?: string, port?: string) => {
    if (method === undefined) return keys.get(text) ?? text;
    const place = address === undefined ? 'HOST:PORT' : hostAndPort(address, Number(port));
    return Object.hasOwn(commands, method) ? `\`${commands[method]!(id ?? 'ID', place)}\`` : text;
  });
}

function keysIn(prefix: string, table: Readonly<Record<string, string>>): [option: string, key: string][] {
  return Object.entries(table).map(([key, option]) => [option, prefix + key]);
}
