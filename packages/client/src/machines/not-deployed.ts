/**
 * The error for a call of a state machine that is not deployed everywhere. A member that has the state machine
 * checks its commands itself. This file covers queries, and calls through members that lack the state machine.
 */
import { type ClusterInfo, type NodeInfo, RaftError } from '@raft/base';
import { notDeployed } from './messages.js';

/**
 * Requests the cluster's members and their state machines. Resolves to undefined if the member does not respond, or the
 * user lacks permission.
 */
export type AskCluster = () => Promise<ClusterInfo | undefined>;

/**
 * The timeout for finding out which members lack a state machine. It is short, because that only improves an error
 * message.
 */
const askWithinMs = 1_000;

/** Calls that fail together share one request. */
export function clusterAsker(clusterInfo: (options: { readonly timeoutMs: number }) => Promise<unknown>): AskCluster {
  let pending: Promise<ClusterInfo | undefined> | undefined;
  return () => {
    pending ??= (clusterInfo({ timeoutMs: askWithinMs }) as Promise<ClusterInfo>)
      .catch(() => undefined)
      .finally(() => {
        pending = undefined;
      });
    return pending;
  };
}

type CallKind = 'command' | 'query';

const unknownToMap = /a (?:command's type must be set, cas|query's type must be get, range|watch has no field 'type')/;

/**
 * The map's rejection is the result of a logged command, so it cannot get a code of its own. Its codes rule out the
 * errors of a state machine that uses the same words: only `validate` gives a command `RAFT_INVALID_COMMAND`, and what a
 * query throws is `RAFT_COMMAND_REJECTED`.
 */
export function hasReachedMap({ code, message, details }: RaftError, kind: CallKind): boolean {
  if (kind === 'query') return code === 'RAFT_INVALID_COMMAND' && unknownToMap.test(message);
  const reason: { readonly code?: unknown; readonly problem?: unknown } = Object(details.reason);
  const isInvalid = code === 'RAFT_COMMAND_REJECTED' && reason.code === 'INVALID_COMMAND';
  return isInvalid && typeof reason.problem === 'string' && unknownToMap.test(reason.problem);
}

/**
 * Turns the rejection of a call for an undeployed state machine into an error that names the members to upgrade. Any
 * other error is returned unchanged.
 */
export async function explained(error: unknown, kind: CallKind, name: string, ask?: AskCluster): Promise<unknown> {
  if (!(error instanceof RaftError)) return error;
  const isUnknown = hasReachedMap(error, kind);
  if (!isUnknown && Object(error.details.reason).code !== notDeployed) return error;
  const cluster = await ask?.();
  const machine = cluster?.machines?.find((one) => one.name === name);
  const members = machine?.heldBackBy ?? [];
  const holders = cluster?.nodes.filter(({ id }) => members.includes(id)).map((node) => describe(node, name)) ?? [];
  const orConfined = holders.length === 0 ? ', or this user is confined to keys' : '';
  const what = isUnknown ? `the cluster does not run the state machine '${name}' yet${orConfined}` : error.message;
  const next =
    holders.length === 0
      ? 'Deploy it to every member, and start those that are down'
      : `Deploy it to, or start, ${holders.join(', ')}`;
  const details = { machine: name, members };
  return new RaftError('RAFT_UNSUPPORTED_VERSION', `${what}; nothing happened. ${next}`, { cause: error, details });
}

function describe({ id, machines }: NodeInfo, name: string): string {
  return `${id} (${machines ? (machines[name] ?? 'not deployed') : 'not reached'})`;
}
