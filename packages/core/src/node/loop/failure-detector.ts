import type { Configuration } from '@raft/base';
import type { NodeStatus } from '@raft/base/internal';
import type { Replica } from '../../consensus/replica.js';
import { stalledForMs } from '../../consensus/rules/check-commit-stall.js';
import { majority } from '../../consensus/state/quorum.js';

/**
 * Milliseconds since the last message from member `id`; null if unknown. A leader tracks all members from its election
 * on. Other nodes track only their leader.
 */
export function silenceOf(replica: Replica, id: string, now: number): number | null {
  const { leadership, leader, leaderHeardAt } = replica;
  if (leadership !== null) {
    const progress = leadership.progress.get(id);
    return progress === undefined ? null : Math.max(0, now - progress.lastContact);
  }
  return id === leader ? Math.max(0, now - leaderHeardAt) : null;
}

/** The status after a time without contact. Within one minimum election timeout, a member is active. */
export function statusAfter(silenceMs: number, electionTimeoutMinMs: number): NodeStatus {
  if (silenceMs < electionTimeoutMinMs) return 'active';
  if (silenceMs < 3 * electionTimeoutMinMs) return 'inactive';
  return silenceMs < 10 * electionTimeoutMinMs ? 'suspected' : 'failed';
}

/** Always `active` for this node; null for members that it does not track. */
export function statusOf(replica: Replica, id: string, now: number): NodeStatus | null {
  if (id === replica.id) return 'active';
  const silence = silenceOf(replica, id, now);
  return silence === null ? null : statusAfter(silence, replica.options.electionTimeoutMinMs);
}

/** Whether this node is a leader whose entries have not committed for an election timeout. */
export function cannotCommit({ leadership, options }: Replica, now: number): boolean {
  return leadership !== null && stalledForMs(leadership, now) >= options.electionTimeoutMaxMs;
}

/**
 * On the leader: a majority of every set of voters is active, and entries commit. Elsewhere: the leader is active,
 * which is enough because a leader without a quorum steps down.
 */
export function hasQuorum(replica: Replica, now: number): boolean {
  const isActive = (id: string): boolean => statusOf(replica, id, now) === 'active';
  if (replica.leadership === null) return replica.leader !== null && isActive(replica.leader);
  return quorumLack(replica.configuration, isActive) === null && !cannotCommit(replica, now);
}

/** How far a set of voters is from its majority. */
export interface QuorumLack {
  readonly required: number;
  readonly available: number;
  readonly missing: readonly string[];
}

/** The first voter set without an active majority, checking the new set first; null if there is a quorum. */
export function quorumLack(
  { voters, oldVoters }: Pick<Configuration, 'voters' | 'oldVoters'>,
  isActive: (id: string) => boolean,
): QuorumLack | null {
  for (const set of [voters, oldVoters ?? voters]) {
    const missing = set.filter((id) => !isActive(id));
    const required = majority(set.length);
    const available = set.length - missing.length;
    if (available < required) return { required, available, missing };
  }
  return null;
}
