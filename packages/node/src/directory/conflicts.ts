/**
 * Finds conflicting options among the processes that share a directory. Each returned text completes the message "the
 * member …".
 */
import type { Profile } from './profile.js';

export const needsPeers = 'is one of several members, but this process has neither peers nor discovery nor join';

export const isAlone = ({ ports }: Profile): boolean => !ports.includes('peers');

const machineOf = ({ module }: Profile): string => (module === null ? 'the map' : `the state machine '${module}'`);

/**
 * Compares a process with the record of a stopped member. Addresses and secrets may change then, but a process that
 * leaves them out has probably forgotten them. The store itself rejects another id, cluster id, storage type or
 * encryption key.
 */
export function conflictWithRecord(recorded: Profile, given: Profile, extendsMap = false): string | null {
  // A state machine that is given as an object has the module name '', and could be the same as any named one.
  const mayBeSame = recorded.module !== null && given.module !== null && [recorded.module, given.module].includes('');
  if (recorded.module !== given.module && !mayBeSame && !(recorded.module === null && extendsMap)) {
    return `runs ${machineOf(recorded)}, but this process has ${machineOf(given)}`;
  }
  // A server's file is its whole configuration, so a setting that the file omits was omitted on purpose.
  if (!recorded.hasPeers || recorded.isServer || given.isServer) return null;
  if (isAlone(given)) return needsPeers;
  if (recorded.hasTls && !given.hasTls) return 'uses TLS, but this process does not';
  const lacksSecret = recorded.secretDigest !== null && given.secretDigest === null;
  // TLS may take the place of the secret.
  return lacksSecret && recorded.hasTls === given.hasTls ? 'has a secret, but this process has none' : null;
}

/**
 * Compares a process with a running member. This check is stricter, because peers must still reach the member after a
 * takeover.
 */
export function conflictWithRunning(running: Profile, given: Profile, isReload = false): string | null {
  if (running.fingerprint === given.fingerprint) return null;
  const conflict = conflictWithRecord(running, given);
  if (conflict !== null) return conflict;
  if (running.id !== given.id) return `is '${running.id}', not '${given.id}'`;
  if (running.clusterId !== given.clusterId) {
    return `is of the cluster '${running.clusterId}', not '${given.clusterId}'`;
  }
  if (running.isEncrypted !== given.isEncrypted) return 'has another value of security.enable_encryption';
  if (!running.hasPeers || isReload) return null;
  if (running.secretDigest !== given.secretDigest) return 'has another secret';
  if (running.transport !== given.transport || running.hasTls !== given.hasTls) {
    return 'has another transport or TLS setting';
  }
  const moved = Object.entries(running.addresses).find(([id, address]) => (given.addresses[id] ?? address) !== address);
  return moved === undefined ? null : `has ${moved.join('=')} in peers, not ${given.addresses[moved[0]]}`;
}

/**
 * Whether the `given` process would serve a strict superset of the running member's ports, and has its state machines.
 * For example, a service starts while a script runs the member. More state machines are no reason to move it: they cannot
 * start while a process without them shares the directory.
 */
export function servesMore(running: Profile, given: Profile): boolean {
  if (running.fingerprint === given.fingerprint) return false;
  const wouldHave = servicesOf(given);
  return given.ports.length > running.ports.length && servicesOf(running).every((one) => wouldHave.includes(one));
}

const servicesOf = ({ ports, machines = [] }: Profile): string[] => [
  ...ports,
  ...machines.map((name) => `machine ${name}`),
];
