import { RaftError } from '@raft/base';
import { memberOf } from '../../log/configuration.js';
import type { NodeContext } from '../context/context.js';
import type { DepartureRequest, DepartureResponse } from '../loop/peer-payloads.js';
import { isAtLimit, newcomersOf } from '../membership/changes.js';
import type { Parts } from './parts.js';

const pollMs = 20;
const retryMs = 250;
/** The longest wait for the leader to promote another node. */
const promotionMs = 5_000;
/**
 * The longest wait for the leader to remove this node. It outlasts a stall of some seconds, and with the other steps of a
 * stop it fits into the usual grace period of 30 s.
 */
const removalMs = 12_000;

type Member = Pick<NodeContext, 'replica' | 'options'>;

/** Whether the leader may have to change the members before this one stops. */
export function concernsLeader({ replica, options }: Member, leaves: boolean): boolean {
  const { configuration, id, leader } = replica;
  // A new member may follow a leader before it has the entry that adds it.
  if (leaves) return leader !== null || memberOf(configuration, id) !== undefined;
  if (!replica.isVoter(id)) return false;
  const { voters, oldVoters } = configuration;
  // A promotion that has begun may need this voter to complete.
  if (oldVoters !== null && voters.some((voter) => !oldVoters.includes(voter))) return true;
  // A promotion helps only if the number of voters is even. Two voters and three both have a majority of two, but going
  // from three voters to four raises the majority to three.
  return voters.length % 2 === 0 && newcomersOf(configuration).length > 0 && !isAtLimit(voters.length, options);
}

/** Whether the leader would remove this member if all other members were healthy. */
function expectsRemoval({ replica, options }: Member, leaves: boolean): boolean {
  const { id, configuration } = replica;
  const newcomers = newcomersOf(configuration);
  if (!leaves) return false;
  if (!replica.isVoter(id)) return newcomers.includes(id) || !configuration.learners.includes(id);
  return configuration.voters.length - 1 + newcomers.length >= Math.max(1, options.minQuorum);
}

/** How long `announceStop` may take, given the `timeoutMs` of the stop's other steps and the limit for a removal. */
export function departureMsOf(member: Member, leaves: boolean, stepMs: number, leaveMs: number): number {
  return expectsRemoval(member, leaves) ? Math.min(leaveMs, removalMs) : Math.min(stepMs, promotionMs);
}

/** Tells the leader that this member stops, and waits for its change: see `Departures`. Never rejects. */
export async function announceStop<C, R, Q, A>(
  parts: Parts<C, R, Q, A>,
  leaves: boolean,
  timeoutMs: number,
  isRunning: () => boolean,
): Promise<void> {
  const { logger, replica } = parts;
  if (leaves) parts.bootstrapper.joinClient.stopRejoining();
  try {
    const { isRemoved } = await insist(parts, leaves, timeoutMs, isRunning);
    if (!leaves) return;
    const stays = replica.isVoter(replica.id)
      ? 'this node stays a voter, because fewer than minQuorum voters would remain'
      : 'this node stays a member, because it was added as a learner';
    logger.info({}, isRemoved ? 'this node has left the cluster' : stays);
  } catch (error) {
    const reason = RaftError.from(error).message;
    const stays = 'could not leave the cluster: this node may count as a member until removeUnlistedAfterMs has passed';
    if (leaves) logger.warn({ reason }, stays);
    else logger.info({ reason }, 'stopping without having a learner promoted');
  }
}

/**
 * Sends the departure request. A voter that was not removed repeats it for as long as it expects to be removed, because
 * the learners that would replace it may only be stalled.
 */
async function insist<C, R, Q, A>(
  parts: Parts<C, R, Q, A>,
  leaves: boolean,
  timeoutMs: number,
  isRunning: () => boolean,
): Promise<DepartureResponse> {
  const { replica } = parts;
  // Do not use `parts.clock` here, because its timers never fire once the node has failed.
  const { clock } = parts.options;
  const deadline = clock.now() + timeoutMs;
  const mayRetry = (): boolean =>
    replica.isVoter(replica.id) && expectsRemoval(parts, leaves) && clock.now() + retryMs < deadline;
  for (;;) {
    try {
      const response = await ask(parts, leaves, Math.max(1, Math.round(deadline - clock.now())));
      if (response.isRemoved || !mayRetry()) return response;
    } catch (error) {
      if (RaftError.from(error).code !== 'RAFT_UNSAFE_MEMBERSHIP' || !mayRetry()) throw error;
    }
    await new Promise<void>((resolve) => clock.setTimer(resolve, retryMs));
    if (!isRunning()) throw new RaftError('RAFT_STOPPED', 'the node has failed');
  }
}

async function ask<C, R, Q, A>(
  parts: Parts<C, R, Q, A>,
  leaves: boolean,
  timeoutMs: number,
): Promise<DepartureResponse> {
  const { replica, leaderService, clock, options } = parts;
  const { id, configuration } = replica;
  const request: DepartureRequest = { id, incarnation: replica.options.incarnation, leaves };
  const giveUp = new AbortController();
  const wasMember = memberOf(configuration, id) !== undefined;
  const hasLeft = (): boolean => wasMember && replica.leadership === null && replica.wasRemoved(id);
  let leaderKnownAt = clock.now();
  const poll = (): void => {
    if (replica.leader !== null) leaderKnownAt = clock.now();
    // When all members stop, the last ones must not wait for an election that cannot happen.
    const isPointless = !expectsRemoval(parts, leaves) && clock.now() - leaderKnownAt >= options.electionTimeoutMinMs;
    if (isPointless || hasLeft()) giveUp.abort(new RaftError('RAFT_ELECTION_TIMEOUT', 'there is no leader'));
    else timer = clock.setTimer(poll, pollMs);
  };
  let timer = clock.setTimer(poll, pollMs);
  const late = new RaftError('RAFT_TIMEOUT', `no leader completed the request within ${timeoutMs} ms`);
  const limit = clock.setTimer(() => giveUp.abort(late), timeoutMs);
  try {
    return await leaderService.calls.call(
      'depart',
      request,
      { timeoutMs, repeatable: true },
      {
        signal: giveUp.signal,
      },
    );
  } catch (error) {
    // The response can get lost, because the leader drops its connection to a removed member.
    if (hasLeft()) return { isRemoved: true };
    throw giveUp.signal.reason ?? error;
  } finally {
    timer.cancel();
    limit.cancel();
  }
}
