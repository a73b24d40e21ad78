import type { RaftTuning } from '../../api/tuning.js';
import { Replica } from '../../consensus/replica.js';
import type { ReplicaOptions } from '../../consensus/state/options.js';
import { NotLeaderError, RaftError } from '../../contracts/errors.js';
import type { Identity } from '../../disk/identity.js';
import { OwnTimers } from '../../util/scoped-clock.js';
import { Applier } from '../apply/applier.js';
import { Divergence } from '../apply/consistency-check.js';
import { Checkpoints } from '../apply/state-hashes.js';
import { Rendezvous } from '../bootstrap/manager.js';
import type { ResolvedOptions } from '../config/options.js';
import { Identification } from '../identity/peer-gate.js';
import { LeaderDuties } from '../leadership/leader-service.js';
import { PromisedStickiness } from '../leadership/lease-promise.js';
import { Capabilities } from '../limits/capabilities.js';
import { DiskReserve } from '../limits/disk-reserve.js';
import { AppliedIndex } from '../loop/applied-index.js';
import { Watches } from '../loop/conditions.js';
import { Driver } from '../loop/driver.js';
import type { Emitter } from '../loop/emitter.js';
import { Memory } from '../loop/memory-budget.js';
import { PeerCalls } from '../loop/peer-rpc.js';
import { Calls } from '../loop/pending-calls.js';
import { RequestIds } from '../loop/request-ids.js';
import { clusterInfo, quorumStatus } from '../monitoring/cluster-info.js';
import { Vitals } from '../monitoring/monitor.js';
import { IndexCall, ReadIndexes } from '../reads/read-index.js';
import { indexIsLate } from '../reads/reader.js';
import { Upkeep } from '../repair/manager.js';
import { compactLog } from '../snapshots/compact-log.js';
import { Snapshots } from '../snapshots/manager.js';
import { Observing } from '../telemetry/instrumentation.js';
import { CallFigures } from '../telemetry/proposal-metrics.js';
import { ForwardedProposals } from '../writes/forward-handler.js';
import { ApplyCall } from '../writes/proposal.js';
import { Proposals } from '../writes/proposer.js';
import { EffectHandler } from './effects.js';
import type { Loaded } from './load.js';
import { addressOf, type Loop, type Parts } from './parts.js';
import { ReplicaEvents } from './replica-events.js';

/** What the node's lifecycle gives to its parts. */
export interface Owner<C, R, Q, A> {
  readonly options: ResolvedOptions<C, R, Q, A>;
  readonly emitter: Emitter;
  onFailed(error: RaftError): void;
  onHealthChanged(): void;
}

/** For callbacks into parts that are created later. It must not be called before `assemble` has returned. */
type Later<C, R, Q, A> = () => Parts<C, R, Q, A>;

/** Creates the parts of a node, from the lowest layer up, and connects them. */
export function assemble<C, R, Q, A>(owner: Owner<C, R, Q, A>, loaded: Loaded<R>): Parts<C, R, Q, A> {
  const later: Later<C, R, Q, A> = () => parts;
  const loop = createLoop(owner, loaded, later);
  const requests = { ...loop, ...createRequests(loop, later) };
  const state = { ...requests, ...createState(requests, loaded, later) };
  const parts: Parts<C, R, Q, A> = { ...state, ...createCluster(state, loaded, later) };
  return parts;
}

function createLoop<C, R, Q, A>(
  { options, emitter, onFailed, onHealthChanged }: Owner<C, R, Q, A>,
  { identity, durable, state: { log, hardState }, recovered, promisedStickinessMs }: Loaded<R>,
  later: Later<C, R, Q, A>,
): Loop<C, R, Q, A> {
  const { transport, observers } = options;
  const clock = new OwnTimers(options.clock);
  const time = { now: clock.now(), wall: clock.wallNow() };
  const consensus = consensusOptions(options, identity, promisedStickinessMs);
  const replica = new Replica(consensus, log, hardState, time, recovered.applied);
  const observing = new Observing({ observers, clock, log, options });
  const figures = new CallFigures(clock, observers, observing.traced);
  const calls = new Calls(clock, (call, error) => {
    if (call instanceof ApplyCall) figures.failed(error);
  });
  const ids = new RequestIds(options.random);
  const onFailure = (cause: unknown): void => {
    const error = RaftError.from(cause, 'RAFT_STORAGE_FAILED');
    if (error.code === 'RAFT_STORAGE_FAILED' || error.code === 'RAFT_STORAGE_CORRUPT') {
      emitter.emit('storage.failed', { error: error.message });
    }
    onFailed(error);
  };
  const onLevelInUse = (): void => later().vitals.peers.introduceAgain();
  return {
    options,
    emitter,
    clock,
    replica,
    durable,
    observing,
    figures,
    calls,
    ids,
    onFailure,
    onHealthChanged,
    driver: new Driver(replica, durable, transport, clock, new EffectHandler(later, replica.commit)),
    watches: new Watches(calls),
    memory: new Memory({ log, calls, transport, options }),
    peerCalls: new PeerCalls(transport, ids),
    applied: new AppliedIndex(),
    capabilities: new Capabilities({ replica, options, onLevelInUse, onFailure }),
    notLeader() {
      const { leader, id } = replica;
      return new NotLeaderError({ nodeId: id, leaderId: leader, leaderAddress: addressOf(replica, leader) });
    },
  };
}

type Requests = 'disk' | 'proposals' | 'forwarded' | 'reads';

/** Writes and reads. */
function createRequests<C, R, Q, A>(
  loop: Loop<C, R, Q, A>,
  later: Later<C, R, Q, A>,
): Pick<Parts<C, R, Q, A>, Requests> {
  const { options, replica, calls, clock, ids, figures, memory, capabilities } = loop;
  const { transport } = options;
  const { wake } = loop.driver;
  const disk = new DiskReserve({
    replica,
    options,
    isPeerLow: (id) => later().vitals.peers.introductionOf(id)?.isDiskLow === true,
    onChange: () => {
      later().vitals.peers.introduceAgain();
      loop.onHealthChanged();
    },
    compactLog: () => compactLog(later()),
    transferTo: (id) => {
      const { transfers } = later().duties;
      transfers.transfer(id, options.electionTimeoutMaxMs).catch(() => {});
    },
  });
  return {
    disk,
    proposals: new Proposals(calls, clock, transport, options, wake, ids, figures, memory, capabilities, disk),
    forwarded: new ForwardedProposals({ ...loop, transport, disk }),
    reads: new ReadIndexes(clock, options, wake, ids),
  };
}

type State = 'sessions' | 'upkeep' | 'applier' | 'stickiness' | 'identification' | 'snapshots';

/** The state machine, and what keeps this node's data intact. */
function createState<C, R, Q, A>(
  below: Pick<Parts<C, R, Q, A>, keyof Loop<C, R, Q, A> | Requests>,
  { identity, store, state, recovered }: Loaded<R>,
  later: Later<C, R, Q, A>,
): Pick<Parts<C, R, Q, A>, State> {
  const { options, replica } = below;
  const { transport, storage, stateMachine, codec } = options;
  const { sessions } = recovered;
  const repairing = { ...below, snapshots: (): Snapshots => snapshots };
  const upkeep = new Upkeep(repairing);
  const checkpoints = new Checkpoints(stateMachine, (checkpoint) => divergence.reached(checkpoint));
  const divergence = new Divergence({ ...repairing, checkpoints });
  const applier: Applier<C, R, Q, A> = new Applier({
    ...below,
    stateMachine,
    codec,
    log: state.log,
    durable: upkeep.log,
    snapshots: store,
    sessions,
    checkpoints,
    mayLend: (index) => transport.copiesMessages === true && index <= replica.writes.durableIndex,
    onApplied: (index) => snapshots.consider(index),
    onRestored: (snapshot) => snapshots.restored(snapshot),
  });
  applier.startAt(recovered.applied, state.log.clusterTime, recovered.machineAt);
  const stickiness = new PromisedStickiness({ ...below, storage });
  const identification = new Identification({
    ...below,
    identity,
    onMismatch: (id, expected) => later().rendezvous.mismatch(id, expected),
    onForgotten: (id, data) => later().duties.replaceData(id, data),
  });
  const snapshots: Snapshots = new Snapshots({
    ...below,
    applier,
    store,
    latest: state.snapshot,
    oldestEntryAt: state.oldestEntryAt,
    onStale: () => {
      // Without a leader this fails, and the next one appends an entry anyway.
      const { calls } = later().duties;
      calls.call('barrier', {}, options.electionTimeoutMaxMs, true).catch(() => {});
    },
  });
  return { sessions, upkeep, applier, stickiness, identification, snapshots };
}

type Cluster = 'vitals' | 'duties' | 'rendezvous' | 'elections' | 'events';

/** Monitoring, the leader's services, and joining a cluster. */
function createCluster<C, R, Q, A>(
  below: Omit<Parts<C, R, Q, A>, Cluster>,
  { identity, held }: Loaded<R>,
  later: Later<C, R, Q, A>,
): Pick<Parts<C, R, Q, A>, Cluster> {
  const { options, replica, calls, applier } = below;
  const { admission } = below.identification;
  /** Voters to whom messages arrive, as far as it is known, this node included. */
  const reachedVoters = (): number =>
    replica.configuration.voters.filter((id) => vitals.peers.lossOf(id) === null).length;
  const vitals: Vitals = new Vitals({
    ...below,
    applyLatency: below.figures.latency,
    applied: () => ({ applied: applier.appliedCommands, failed: applier.rejectedCommands }),
    onBeat: (now) => {
      duties.autopilot.look(now);
      rendezvous.poll(now);
      below.disk.poll(now);
      below.snapshots.considerAgain(below.applied.current);
    },
    quorumStatus: () => quorumStatus(clusterInfo(options.clusterId, later()), reachedVoters()),
  });
  const duties: LeaderDuties = new LeaderDuties({
    ...below,
    logTimes: vitals.logTimes,
    peers: () => rendezvous,
    confirmLeader: (timeoutMs, callOptions) =>
      new Promise<number>((resolve, reject) => {
        const call = new IndexCall(calls, () => indexIsLate(replica.leader), true, resolve, reject);
        if (calls.open(call, timeoutMs, callOptions?.signal)) below.reads.add(call);
      }),
  });
  const rendezvous: Rendezvous = new Rendezvous({
    ...below,
    identity,
    leaderCalls: duties.calls,
    admission,
    held,
    onRestoredPeer: (id) => duties.autopilot.expedite(id),
    isReached: (id) => vitals.peers.isReached(id),
    onRemoved: () => {
      const message = `node ${identity.nodeId} was removed from the cluster; to use it again, move its data directory aside, run addNode('${identity.nodeId}') on a member, and start it`;
      below.onFailure(new RaftError('RAFT_NODE_REMOVED', message));
    },
  });
  const elections = { won: 0, failed: 0 };
  const { logger } = options;
  const events = new ReplicaEvents({
    ...below,
    stalls: vitals.stalls,
    logger,
    elections,
    duties,
    rendezvous,
    admission,
  });
  return { vitals, duties, rendezvous, elections, events };
}

function consensusOptions(
  options: RaftTuning & Pick<ReplicaOptions, 'nodeId' | 'random'>,
  { incarnation }: Identity,
  promisedStickinessMs: number,
): ReplicaOptions {
  const { disablePipeline, maxInflightAppends, priorityElection, priority } = options;
  return {
    ...options,
    incarnation,
    maxInflightAppends: disablePipeline ? 1 : maxInflightAppends,
    electionPriority: priorityElection ? priority : null,
    promisedStickinessMs,
  };
}
