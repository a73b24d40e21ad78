import { RaftError } from '../contracts/errors.js';
import type { PartVersions } from '../contracts/machine-hooks.js';
import type { StateMachine } from '../contracts/state-machine.js';

/**
 * The version of this node's code. A `version` that is not a positive integer is treated as an unrelated property, and
 * ignored.
 */
export function applicationVersionOf({ version }: Pick<StateMachine, 'version'>): number {
  return typeof version === 'number' && Number.isInteger(version) && version >= 1 && version < 2 ** 32 ? version : 1;
}

/** Throws unless this code has the `needed` version of each of a state machine's `VersionedParts`. */
export function checkPartVersions(needed: PartVersions, own: PartVersions = {}): void {
  for (const [name, version] of Object.entries(needed)) {
    if (version <= (own[name] ?? 0)) continue;
    const what = `the cluster runs version ${version} of the state machine '${name}', and this process has ${own[name] === undefined ? 'none of that name' : `version ${own[name]}`}`;
    const message = `${what}. The data are intact; give that version or a later one in the option machines of joinCluster`;
    throw new RaftError('RAFT_UNSUPPORTED_VERSION', message, { details: { machine: name, version } });
  }
}
