import { LeadershipLostError, RaftError } from '@raft/base';
import type { MembershipRejection } from '../../consensus/rules/membership.js';

export function leadershipLost(): RaftError {
  return new LeadershipLostError(
    'leadership was lost during the change; the next leader completes or undoes it, try again',
  );
}

export function rejection(reason: Exclude<MembershipRejection, 'notLeader'>): RaftError {
  switch (reason) {
    case 'notReady':
    case 'inProgress':
      return new RaftError(
        'RAFT_CONFIG_CHANGE_IN_PROGRESS',
        'another change is in progress; try again when it is done',
      );
    case 'transferring':
      return new RaftError('RAFT_TRANSFER_IN_PROGRESS', 'leadership is being transferred; try again when it is done');
    case 'noVoters':
      return new RaftError('RAFT_UNSAFE_MEMBERSHIP', 'the change would leave no voters; a cluster needs at least one');
    case 'losesQuorum':
      return unreachableVoters([]);
  }
}

export function unreachableVoters(ids: readonly string[]): RaftError {
  const message = 'fewer than a majority of the new voters can be reached, so the cluster would lose its quorum';
  const next = `Bring ${ids.join(', ') || 'them'} back first, or remove the failed members instead`;
  return new RaftError('RAFT_UNSAFE_MEMBERSHIP', `${message}. ${next}`, { details: { members: ids } });
}

export function stalledVoters(ids: readonly string[], waitedMs: number): RaftError {
  const cause = `${ids.join(', ')} did not store a new entry within ${Math.round(waitedMs)} ms`;
  const message = `${cause}, so the new voters would have no working majority; nothing was changed`;
  const next = 'Check the disk and the network there, or remove the failed members instead';
  return new RaftError('RAFT_UNSAFE_MEMBERSHIP', `${message}. ${next}`, { details: { members: ids } });
}
