/** What must not differ between the users of a directory. Each text continues a sentence about the member. */
import type { Profile } from './profile.js';

export const needsPeers = 'is one of several members, but this process has neither peers nor discovery';

export const isAlone = ({ ports }: Profile): boolean => !ports.includes('peers');

const machineOf = ({ module }: Profile): string => (module === null ? 'the map' : `the state machine '${module}'`);

/**
 * For a member that does not run. Addresses and secrets may change then, but a process that leaves them out has
 * probably forgotten them. The store itself rejects another id, cluster id, storage type or encryption key.
 */
export function conflictWithRecord(recorded: Profile, given: Profile, extendsMap = false): string | null {
  // A state machine that is given as an object has no name.
  const mayBeSame = recorded.module !== null && given.module !== null && [recorded.module, given.module].includes('');
  if (recorded.module !== given.module && !mayBeSame && !(recorded.module === null && extendsMap)) {
    return `runs ${machineOf(recorded)}, but this process has ${machineOf(given)}`;
  }
  if (!recorded.hasPeers) return null;
  if (isAlone(given)) return needsPeers;
  if (recorded.hasTls && !given.hasTls) return 'uses TLS, but this process does not';
  const lacksSecret = recorded.secretDigest !== null && given.secretDigest === null;
  // TLS may take the place of the secret.
  return lacksSecret && recorded.hasTls === given.hasTls ? 'has a secret, but this process has none' : null;
}

/** For a member that runs. The process may have to take it over at any time, and its peers must still reach it. */
export function conflictWithRunning(running: Profile, given: Profile, isReload = false): string | null {
  if (running.fingerprint === given.fingerprint) return null;
  const conflict = conflictWithRecord(running, given);
  if (conflict !== null) return conflict;
  if (running.id !== given.id) return `is '${running.id}', not '${given.id}'`;
  if (running.clusterId !== given.clusterId)
    return `is of the cluster '${running.clusterId}', not '${given.clusterId}'`;
  if (running.isEncrypted !== given.isEncrypted) return 'has another value of security.enable_encryption';
  if (!running.hasPeers || isReload) return null;
  if (running.secretDigest !== given.secretDigest) return 'has another secret';
  if (running.transport !== given.transport || running.hasTls !== given.hasTls)
    return 'has another transport or TLS setting';
  const moved = Object.entries(running.addresses).find(([id, address]) => (given.addresses[id] ?? address) !== address);
  return moved === undefined ? null : `has ${moved.join('=')} in peers, not ${given.addresses[moved[0]]}`;
}

/** Whether the member would serve all of its ports and state machines, and more, in the other process, as in a service beside a script. */
export function servesMore(running: Profile, given: Profile): boolean {
  if (running.fingerprint === given.fingerprint) return false;
  const [has, wouldHave] = [servicesOf(running), servicesOf(given)];
  return wouldHave.length > has.length && has.every((service) => wouldHave.includes(service));
}

const servicesOf = ({ ports, machines = [] }: Profile): string[] => [
  ...ports,
  ...machines.map((name) => `machine ${name}`),
];
