import type { Clock, ExternalState, PeerAddress, Random, Storage } from '@raft/base';
import { RaftError, systemClock, systemRandom } from '@raft/base';
import { having } from '@raft/base/internal';
import { externalStateOf } from '../disk/checkpoint.js';
import { checkIdentity } from '../disk/identity.js';
import type { StoredState } from '../disk/load.js';
import { memberOf } from '../log/configuration.js';
import { checkMember } from '../log/member-checks.js';
import { sourceId } from '../log/origin.js';
import { forceNewCluster, succeed } from './force-new-cluster.js';
import { readState, withStorage } from './open.js';

export interface RecoverOptions {
  /** The storage of the surviving member with the most up-to-date log. It must be closed, and its node stopped. */
  readonly storage: Storage;
  readonly nodeId: string;
  /** Default `default`. */
  readonly clusterId?: string;
  /** The node's address from now on. Default: its address in the old cluster. */
  readonly address?: string;
  readonly port?: number;
  /** Returns the report without changing anything. Default false. */
  readonly dryRun?: boolean;
  /** Default: the system's clocks. */
  readonly clock?: Clock;
  /** Default: `Math.random`. */
  readonly random?: Random;
}

/** What a recovery keeps, and what it may lose. */
export interface RecoveryReport {
  readonly nodeId: string;
  readonly clusterId: string;
  /**
   * The last entry that is kept, and its term. Of several survivors, choose the one with the highest term, then index.
   */
  readonly lastIndex: number;
  readonly lastTerm: number;
  /** The members of the old cluster. The others are rejected from now on. */
  readonly formerMembers: readonly string[];
  /** Records that are corrupt or missing. */
  readonly damaged: readonly string[];
  /** Acknowledged writes that may be lost, described for the operator. */
  readonly mayBeLost: readonly string[];
  /** Writes that may never have been acknowledged, and are now committed. */
  readonly mayAppear: readonly string[];
  /** Set if the snapshot is a checkpoint. The state is then elsewhere, and was not checked. */
  readonly externalState?: ExternalState;
  /** False for a dry run. */
  readonly recovered: boolean;
}

/** See `RaftNode.recoverCluster`. */
export function recoverCluster(options: RecoverOptions): Promise<RecoveryReport> {
  const {
    storage,
    nodeId,
    clusterId = 'default',
    dryRun = false,
    random = systemRandom,
    clock = systemClock,
  } = options;
  return withStorage(storage, async (opened) => {
    const state = await readState(storage, opened);
    if (state.identity !== null) checkIdentity(state.identity, { nodeId, clusterId });
    requireLog(state);
    const { log, hardState } = state;
    const report = reportOn(state, nodeId, clusterId, !dryRun);
    const member = memberFor(state, options);
    checkMember(member);
    if (dryRun) return report;
    const { origin } = log.configuration;
    const known = { origin, term: Math.max(hardState.term, log.lastTerm), clusterTime: log.clusterTime };
    const next = await succeed({ kind: 'recovered', source: sourceId(clusterId, origin), ...known }, clock);
    const last = { index: log.lastIndex, term: log.lastTerm };
    const removed = report.formerMembers.filter((id) => id !== nodeId);
    await forceNewCluster(storage, { clusterId, member, last, ...next, removed, random }, []);
    if (opened.lostWrites) await having(storage, 'acceptLoss')?.acceptLoss();
    return report;
  });
}

function requireLog({ log, damaged }: StoredState): void {
  if (log.lastIndex > 0) return;
  if (damaged.length === 0) {
    const message = 'the storage belongs to no cluster, so there is nothing to recover; use the storage of a member';
    throw new RaftError('RAFT_INVALID_CONFIG', message);
  }
  const message = `nothing can be recovered from this storage: it lacks ${damaged.join(', ')}`;
  throw new RaftError('RAFT_STORAGE_CORRUPT', `${message}. Use the storage of another member, or restore a backup`);
}

function memberFor({ log }: StoredState, { nodeId, address, port }: RecoverOptions): PeerAddress {
  const known = memberOf(log.configuration, nodeId);
  const member = { id: nodeId, address: address ?? known?.address, port: port ?? known?.port };
  if (member.address !== undefined && member.port !== undefined) return member as PeerAddress;
  const message = `the configuration has no address for node '${nodeId}': give its address and port`;
  throw new RaftError('RAFT_INVALID_CONFIG', message);
}

function reportOn(state: StoredState, nodeId: string, clusterId: string, recovered: boolean): RecoveryReport {
  const { log, damaged, snapshot } = state;
  const { lastIndex, lastTerm, promised } = log;
  const mayBeLost = [
    `any entries that the other members committed after entry ${lastIndex}: this node has no record of them`,
  ];
  if (promised !== null && promised.index > lastIndex) {
    mayBeLost.push(`entries ${lastIndex + 1} to ${promised.index}: this node had them, but its storage is corrupt`);
  }
  const sure = snapshot?.metadata.index ?? 0;
  const mayAppear = sure < lastIndex ? [`entries ${sure + 1} to ${lastIndex}: some may never have been committed`] : [];
  const formerMembers = log.configuration.members.map(({ id }) => id);
  return {
    nodeId,
    clusterId,
    lastIndex,
    lastTerm,
    formerMembers,
    damaged,
    mayBeLost,
    mayAppear,
    recovered,
    ...externalStateOf(snapshot),
  };
}
