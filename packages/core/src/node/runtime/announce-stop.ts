import type { Replica } from '../../consensus/replica.js';
import { RaftError } from '../../contracts/errors.js';
import { memberOf } from '../../log/configuration.js';
import { newcomersOf } from '../membership/changes.js';
import type { DepartureRequest, DepartureResponse } from '../membership/departures.js';
import type { Parts } from './parts.js';

const pollMs = 20;

/** Whether the leader may have to change the members before this one stops. */
export function concernsLeader(replica: Replica, leaves: boolean): boolean {
  const { configuration, id, leader } = replica;
  // A new member may follow a leader before it has the entry that adds it.
  if (leaves) return leader !== null || memberOf(configuration, id) !== undefined;
  if (!replica.isVoter(id)) return false;
  const { voters, oldVoters } = configuration;
  // A promotion that has begun may need this voter to complete.
  if (oldVoters !== null && voters.some((voter) => !oldVoters.includes(voter))) return true;
  // One more voter helps only an even number: two and three both need two, but four need three.
  return voters.length % 2 === 0 && newcomersOf(configuration).length > 0;
}

/** Tells the leader that this member stops, and waits for its change: see `Departures`. Never rejects. */
export async function announceStop<C, R, Q, A>(
  parts: Parts<C, R, Q, A>,
  leaves: boolean,
  timeoutMs: number,
): Promise<void> {
  const { logger, replica } = parts;
  if (leaves) parts.bootstrapper.rejoining?.stop();
  try {
    const { isRemoved } = await ask(parts, leaves, timeoutMs);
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

async function ask<C, R, Q, A>(
  { replica, leaderService, clock, options }: Parts<C, R, Q, A>,
  leaves: boolean,
  timeoutMs: number,
): Promise<DepartureResponse> {
  const { id, configuration } = replica;
  const request: DepartureRequest = { id, incarnation: replica.options.incarnation, leaves };
  const remaining = configuration.voters.length - 1 + newcomersOf(configuration).length;
  const expectsRemoval = leaves && (!replica.isVoter(id) || remaining >= options.minQuorum);
  const giveUp = new AbortController();
  const wasMember = memberOf(configuration, id) !== undefined;
  const hasLeft = (): boolean => wasMember && replica.leadership === null && replica.wasRemoved(id);
  let leaderKnownAt = clock.now();
  const poll = (): void => {
    if (replica.leader !== null) leaderKnownAt = clock.now();
    // When all members stop, the last ones must not wait for an election that cannot happen.
    const isPointless = !expectsRemoval && clock.now() - leaderKnownAt >= options.electionTimeoutMinMs;
    if (isPointless || hasLeft()) giveUp.abort(new RaftError('RAFT_ELECTION_TIMEOUT', 'there is no leader'));
    else timer = clock.setTimer(poll, pollMs);
  };
  let timer = clock.setTimer(poll, pollMs);
  const late = new RaftError('RAFT_TIMEOUT', `no leader completed the request within ${timeoutMs} ms`);
  const limit = clock.setTimer(() => giveUp.abort(late), timeoutMs);
  try {
    return (await leaderService.calls.call('depart', request, timeoutMs, true, {
      signal: giveUp.signal,
    })) as DepartureResponse;
  } catch (error) {
    // The response can get lost, because the leader drops its connection to a removed member.
    if (hasLeft()) return { isRemoved: true };
    throw giveUp.signal.reason ?? error;
  } finally {
    timer.cancel();
    limit.cancel();
  }
}
