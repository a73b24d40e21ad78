import { laggingVoters, stalledForMs } from '../../consensus/check-commit.js';
import type { Replica } from '../../consensus/replica.js';
import type { RaftError } from '../../errors.js';
import type { NodeState } from '../api.js';
import type { Formation } from '../formation.js';
import { cannotCommit, quorumLack, silenceOf, stallAdvice, statusOf } from '../member-status.js';
import type { Vitals } from '../vitals/vitals.js';

export interface Explained {
  readonly nodeId: string;
  readonly state: NodeState;
  readonly failure: RaftError | null;
  readonly runtime: RunningParts | null;
}

interface RunningParts {
  readonly replica: Replica;
  readonly vitals: Pick<Vitals, 'peers' | 'commitTimes'>;
  readonly rendezvous: { readonly formation: Pick<Formation, 'waitsFor' | 'isBound' | 'existing'> };
  readonly applied: { readonly current: number };
  readonly driver: { time(): { readonly now: number } };
}

type Explanation = (running: RunningParts, now: number) => string | null;

/** Why a node is not ready, does not lead or refuses writes, and what to do next; what it does, when all is well. */
export function why({ nodeId, state, failure, runtime }: Explained): string {
  const ended = endOf(state, failure);
  if (ended !== null) return `${nodeId} ${ended}.`;
  if (state === 'starting' || runtime === null) {
    return `${nodeId} is starting: it reads its storage and restores the state machine; wait for start() to resolve.`;
  }
  const { now } = runtime.driver.time();
  for (const explain of explanations) {
    const reason = explain(runtime, now);
    if (reason !== null) return `${nodeId} ${reason}.`;
  }
  return `${nodeId} follows ${runtime.replica.leader} and is ready: it forwards writes to the leader.`;
}

function endOf(state: NodeState, failure: RaftError | null): string | null {
  if (state === 'created') return 'has not been started: await start()';
  if (state === 'stopping') return 'is stopping: calls go to the other members';
  if (state === 'stopped') return 'was stopped: make a new RaftNode over its storage to run it again';
  return state === 'failed' ? `has failed and stopped: ${failure?.message ?? 'see its log'}` : null;
}

const notFormed: Explanation = ({ replica, rendezvous: { formation } }) => {
  if (replica.log.lastIndex > 0) return null;
  const missing = formation.waitsFor;
  if (missing === null) return 'belongs to no cluster yet: call addNode with its id and address on a member of one';
  const { existing } = formation;
  if (existing !== null)
    return `belongs to no cluster yet, and ${existing} to one: call addNode with its id and address on a member of that`;
  if (missing.length === 0) return 'is forming its cluster with the other founding members: wait a moment';
  const names = missing.join(', ');
  if (formation.isBound) {
    const next = 'start them, or, if their data are lost, empty the storages of all nodes that wait';
    return `has agreed to found a cluster with ${names} and hears nothing from them: ${next}`;
  }
  return `waits for all founding members to come up once, and has not heard from ${names}: start them, or correct peers`;
};

const diskStalled: Explanation = ({ replica }, now) => {
  const sinceMs = now - replica.writes.writingSince;
  if (sinceMs < replica.options.diskStallTimeoutMs) return null;
  return `cannot write: its storage has been at one write for ${Math.round(sinceMs)} ms; look whether the disk hangs`;
};

const installing: Explanation = ({ replica }) => {
  if (replica.installing === null) return null;
  return `was far behind and is taking over a snapshot up to entry ${replica.installing.index}: wait until it is restored`;
};

const outside: Explanation = ({ replica }) => {
  if (replica.configuration.members.some(({ id }) => id === replica.id)) return null;
  if (replica.wasRemoved(replica.id)) return 'is no member of the cluster any more: add it again, or stop it';
  return 'is catching up, and has not come to the entry yet that adds it: wait';
};

const notAdmitted: Explanation = ({ replica, vitals }) => {
  if (replica.admitted) return null;
  const silent = replica.others().filter((id) => vitals.peers.lossOf(id) !== null);
  const missing = silent.length === 0 ? '' : `; not reached: ${silent.join(', ')}`;
  return `has a majority of the others confirm that its data are current before it takes part: wait a moment${missing}`;
};

/** Nobody leads, as far as this node knows: either too few can be reached, or it takes a moment. */
const leaderless: Explanation = ({ replica, vitals }, now) => {
  const { leader, id, configuration } = replica;
  const isSilent = leader !== null && leader !== id && statusOf(replica, leader, now) !== 'active';
  if (leader !== null && !isSilent) return null;
  const lack = quorumLack(configuration, (voter) => voter === id || vitals.peers.lossOf(voter) === null);
  if (lack !== null) {
    const reached = `reaches only ${lack.available} of the ${lack.required} voters that a quorum needs`;
    return `has no leader and ${reached}: bring back ${lack.missing.join(' or ')}, or the network to them`;
  }
  if (isSilent) {
    return `has not heard from its leader ${leader} for ${Math.round(silenceOf(replica, leader, now)!)} ms: an election follows`;
  }
  return 'has no leader: an election is under way; if it lasts, look at the logs of the other voters';
};

const cutOff: Explanation = ({ replica }, now) => {
  if (replica.leadership === null) return null;
  const lack = quorumLack(replica.configuration, (id) => statusOf(replica, id, now) === 'active');
  if (lack === null) return null;
  const heard = `hears only ${lack.available} of the ${lack.required} voters that a quorum needs`;
  return `leads, but ${heard}, so nothing can be committed: bring back ${lack.missing.join(' or ')}`;
};

const stalled: Explanation = ({ replica }, now) => {
  if (replica.leadership === null || !cannotCommit(replica, now)) return null;
  const peers = laggingVoters(replica, replica.leadership).join(', ');
  const waited = Math.round(stalledForMs(replica.leadership, now));
  return `is the leader but cannot commit: entry ${replica.commit + 1} has not reached ${peers} for ${waited} ms; ${stallAdvice}`;
};

const leading: Explanation = ({ replica }) => {
  const { leadership, commit, options } = replica;
  if (leadership === null) return null;
  if (commit < leadership.firstIndex) return 'was just elected and is committing its first entry: wait a moment';
  if (leadership.transfer !== null) {
    return `is handing leadership over to ${leadership.transfer.target}: writes wait until it has taken over`;
  }
  if (leadership.uncommittedBytes >= options.maxUncommittedBytes) {
    return `leads and refuses writes, because ${leadership.uncommittedBytes} bytes are not committed yet: send less, or look at the followers' disks`;
  }
  return 'leads and accepts writes';
};

const behind: Explanation = ({ replica, vitals, applied }, now) => {
  const entries = replica.commit - applied.current;
  if (entries <= 0 || vitals.commitTimes.since(applied.current, now) < replica.options.electionTimeoutMinMs)
    return null;
  return `follows ${replica.leader} and is catching up: ${entries} committed entries are not applied yet; wait`;
};

const learning: Explanation = ({ replica }) => {
  if (replica.isVoter(replica.id)) return null;
  return `follows ${replica.leader} as a learner: it has no vote until it is promoted`;
};

const explanations: readonly Explanation[] = [
  notFormed,
  diskStalled,
  installing,
  outside,
  notAdmitted,
  leaderless,
  cutOff,
  stalled,
  leading,
  behind,
  learning,
];
