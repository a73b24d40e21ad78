import { optionKeys } from './tuning.js';

/** The command for each method that messages name, given the member's id. */
const commands: Readonly<Record<string, (id: string) => string>> = {
  addNode: (id) => `raft member add ${id} HOST:PORT`,
  removeNode: (id) => `raft member remove ${id}`,
  updateNode: (id) => `raft member update ${id} HOST:PORT`,
  replaceNode: (id) => `raft member replace ${id} ${id} HOST:PORT`,
  promoteNode: (id) => `raft member promote ${id}`,
  demoteNode: (id) => `raft member demote ${id}`,
  transferLeadership: () => 'raft leader transfer',
  recoverCluster: () => 'raft recover -c FILE',
  rekey: () => 'raft storage rekey -c FILE',
  why: () => 'raft why',
};

const keys: ReadonlyMap<string, string> = new Map([
  ...optionKeys,
  ['nodeId', 'node_id'],
  ['clusterId', 'cluster_id'],
  ['bootstrapExpect', 'bootstrap_expect'],
  ['advertiseAddress', 'advertise_addr'],
  ['advertisePort', 'advertise_port'],
  ['previousKeys', 'security.previous_encryption_keys'],
]);

/** A method call, or a camelCase word that is not quoted and not part of a path. */
const names = /(?:\b(?:RaftNode|node)\.)?\b(\w+)\((?:'([^']*)')?\)|(?<![\w'"./-])[a-z]+(?:[A-Z][a-z]*)+(?![\w'"/-])/g;

/** Rewrites a message of the library for operators: methods become `raft` commands, and options configuration keys. */
export function forOperators(message: string): string {
  return message.replace(names, (text, method: string | undefined, id: string | undefined) => {
    if (method === undefined) return keys.get(text) ?? text;
    return Object.hasOwn(commands, method) ? `\`${commands[method]!(id ?? 'ID')}\`` : text;
  });
}
