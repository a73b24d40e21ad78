import type { AddressProblem, Transport } from '@raft/base';
import { having } from '@raft/base/internal';

export interface AddressProblemParts {
  readonly transport: Transport;
  readonly bootstrapper: { readonly registryFailure: string | null };
}

/**
 * Why this node cannot reach the peers `ids`, if the registry, name resolution or the handshake has failed; otherwise
 * null. After such a failure the peers may be running with all their data, so messages name this cause instead of
 * advising a disaster recovery.
 */
export function addressProblemOf(parts: AddressProblemParts, ids: readonly string[]): AddressProblem | null {
  if (ids.length === 0) return null;
  const peers = having(parts.transport, 'stats')?.stats().peers ?? [];
  const problems = [
    ...registryProblem(parts.bootstrapper.registryFailure),
    ...peers.flatMap(({ id, addressProblem }) => (ids.includes(id) ? (addressProblem ?? []) : [])),
  ];
  if (problems.length === 0) return null;
  const joined = (texts: string[]): string => [...new Set(texts)].join('; ');
  return {
    message: joined(problems.map(({ message }) => message)),
    nextStep: joined(problems.map(({ nextStep }) => nextStep)),
  };
}

/** The cause and the next step in one text, or null. */
export function addressAdvice(parts: AddressProblemParts, ids: readonly string[]): string | null {
  const problem = addressProblemOf(parts, ids);
  return problem === null ? null : `${problem.message}; ${problem.nextStep}`;
}

/**
 * The advice for a leader whose entries do not reach the peers `ids`. They respond to heartbeats, so their addresses are
 * known, and the registry is not the cause.
 */
export function stallAdviceFor(transport: Transport, ids: readonly string[]): string {
  const advice = addressAdvice({ transport, bootstrapper: { registryFailure: null } }, ids);
  return advice ?? "check those members' disks, their message size limits and the network to them";
}

function registryProblem(failure: string | null): AddressProblem[] {
  if (failure === null) return [];
  const message = `the registry does not respond (${failure}), so a member with a new address cannot be found`;
  return [{ message, nextStep: 'check the registry and the discovery settings, and that the members are running' }];
}
