import type { CallOptions } from '../../api/types.js';
import { Replica } from '../../consensus/replica.js';
import type { Effects, LogWrite, ReplicaEvent } from '../../consensus/state/effects.js';
import type { ReplicaOptions, Time } from '../../consensus/state/options.js';
import { speakerFrom } from '../../consensus/state/peer-identity.js';
import type { LogEntry } from '../../contracts/entry-block.js';
import { NotLeaderError, RaftError } from '../../contracts/errors.js';
import type { ConsensusMessage, Message } from '../../contracts/messages.js';
import type { Sender } from '../../contracts/transport.js';
import { DurableLog, type Salvage } from '../../disk/durable-log.js';
import type { Identity, Life } from '../../disk/identity.js';
import { foundedKey } from '../../disk/keys.js';
import type { StoredState } from '../../disk/load.js';
import { SnapshotStore, type StoredSnapshot } from '../../disk/snapshot-store.js';
import { type HeldStart, holdStart } from '../../disk/unstarted.js';
import type { Sessions } from '../../sessions/sessions.js';
import { OwnTimers } from '../../util/scoped-clock.js';
import { Applier } from '../apply/applier.js';
import { Divergence } from '../apply/consistency-check.js';
import { keptOf, lastBeforeRecovery } from '../apply/last-applied.js';
import { type RecoveredState, recoverState } from '../apply/replay.js';
import { Checkpoints } from '../apply/state-hashes.js';
import { Rendezvous } from '../bootstrap/manager.js';
import type { RaftTuning, ResolvedOptions } from '../config/options.js';
import { Identification } from '../identity/peer-gate.js';
import { LeaderDuties } from '../leadership/leader-service.js';
import { loadPromisedStickiness, PromisedStickiness } from '../leadership/lease-promise.js';
import { Capabilities } from '../limits/capabilities.js';
import { DiskReserve } from '../limits/disk-reserve.js';
import { AppliedIndex } from '../loop/applied-index.js';
import { Watches } from '../loop/conditions.js';
import { Driver, type DriverHooks } from '../loop/driver.js';
import type { Emitter } from '../loop/emitter.js';
import { Memory } from '../loop/memory-budget.js';
import { PeerCalls } from '../loop/peer-rpc.js';
import { Calls } from '../loop/pending-calls.js';
import { RequestIds } from '../loop/request-ids.js';
import { clusterInfo, quorumStatus } from '../monitoring/cluster-info.js';
import { Vitals } from '../monitoring/monitor.js';
import { type ReadLogOptions, readLog } from '../monitoring/read-log.js';
import { IndexCall, ReadIndexes } from '../reads/read-index.js';
import { indexIsLate } from '../reads/reader.js';
import { Upkeep } from '../repair/manager.js';
import { Snapshots } from '../snapshots/manager.js';
import { Observing } from '../telemetry/instrumentation.js';
import { CallFigures } from '../telemetry/proposal-metrics.js';
import { ForwardedProposals } from '../writes/forward-handler.js';
import { ApplyCall } from '../writes/proposal.js';
import { Proposals } from '../writes/proposer.js';
import { openData } from './open-storage.js';
import { type ElectionCounters, ReplicaEvents } from './replica-events.js';

/** The parts of a running node, wired together. Made once its storage is open and read. */
export class Runtime<C, R, Q, A> implements DriverHooks {
  readonly elections: ElectionCounters = { won: 0, failed: 0 };
  readonly replica: Replica;
  readonly driver: Driver;
  readonly calls: Calls;
  readonly proposals: Proposals<R>;
  readonly reads: ReadIndexes;
  readonly applied: AppliedIndex;
  readonly applier: Applier<C, R, Q, A>;
  readonly sessions: Sessions<R>;
  readonly snapshots: Snapshots;
  readonly rendezvous: Rendezvous;
  readonly watches: Watches;
  readonly duties: LeaderDuties;
  readonly vitals: Vitals;
  readonly capabilities: Capabilities;
  readonly disk: DiskReserve;
  /** Something has happened that the health checks should look at before their next round. */
  onHealthChanged = (): void => {};
  private readonly observing: Observing;
  private readonly stickiness: PromisedStickiness;
  private readonly peerCalls: PeerCalls;
  private readonly identification: Identification;
  private readonly upkeep: Upkeep;
  readonly timers: OwnTimers;
  private committed: number;
  private readonly forwarded: ForwardedProposals;
  private readonly events: ReplicaEvents;
  /** The transport was started by this node, and so is its to stop. */
  private hasTransport = false;

  private constructor(
    private readonly options: ResolvedOptions<C, R, Q, A>,
    readonly identity: Identity & { readonly life: Life },
    private readonly durable: DurableLog,
    store: SnapshotStore,
    private readonly emitter: Emitter,
    { state, held }: { readonly state: StoredState; readonly held: HeldStart | null },
    { sessions, applied: appliedAlready, machineAt }: RecoveredState<R>,
    promisedStickinessMs: number,
    private readonly onFailed: (error: RaftError) => void,
  ) {
    const { transport, storage, stateMachine, codec, logger, observers } = options;
    const clock = new OwnTimers(options.clock);
    this.timers = clock;
    this.sessions = sessions;
    const { log, hardState } = state;
    const time = { now: clock.now(), wall: clock.wallNow() };
    const consensus = consensusOptions(options, identity, promisedStickinessMs);
    this.replica = new Replica(consensus, log, hardState, time, appliedAlready);
    this.committed = this.replica.commit;
    this.driver = new Driver(this.replica, durable, transport, clock, this);
    const { wake } = this.driver;
    this.observing = new Observing({ observers, clock, log, options });
    const figures = new CallFigures(clock, observers, this.observing.traced);
    this.calls = new Calls(clock, (call, error) => {
      if (call instanceof ApplyCall) figures.failed(error);
    });
    const memory = new Memory({ log, calls: this.calls, transport, options });
    const ids = new RequestIds(options.random);
    const onFailure = (error: unknown): void => this.failed(RaftError.from(error, 'RAFT_STORAGE_FAILED'));
    const onLevelInUse = (): void => this.vitals.peers.introduceAgain();
    const capabilities = new Capabilities({ replica: this.replica, options, onLevelInUse, onFailure });
    this.capabilities = capabilities;
    const onHealthChanged = (): void => this.onHealthChanged();
    const disk = new DiskReserve({
      replica: this.replica,
      options,
      isPeerLow: (id) => this.vitals.peers.introductionOf(id)?.isDiskLow === true,
      onChange: () => {
        this.vitals.peers.introduceAgain();
        onHealthChanged();
      },
      compactLog: () => this.compactLog(),
      transferTo: (id) => void this.duties.transfers.transfer(id, options.electionTimeoutMaxMs).catch(() => {}),
    });
    this.disk = disk;
    this.proposals = new Proposals(
      this.calls,
      clock,
      transport,
      options,
      wake,
      ids,
      figures,
      memory,
      capabilities,
      disk,
    );
    this.reads = new ReadIndexes(clock, options, wake, ids);
    this.applied = new AppliedIndex();
    const { proposals, applied, replica } = this;
    this.peerCalls = new PeerCalls(transport, ids);
    const { peerCalls, driver } = this;
    const current = (): Snapshots => this.snapshots;
    const kept = {
      options,
      replica,
      driver,
      durable,
      peerCalls,
      clock,
      applied,
      capabilities,
      snapshots: current,
      onFailure,
    };
    this.upkeep = new Upkeep(kept);
    const checkpoints = new Checkpoints(stateMachine, (checkpoint) => divergence.reached(checkpoint));
    const divergence = new Divergence({ ...kept, checkpoints });
    this.applier = new Applier({
      stateMachine,
      codec,
      log,
      durable: this.upkeep.log,
      snapshots: store,
      sessions,
      proposals,
      applied,
      clock,
      checkpoints,
      observing: this.observing,
      mayLend: (index) => transport.copiesMessages === true && index <= replica.writes.durableIndex,
      onApplied: (index) => this.snapshots.consider(index),
      onRestored: (snapshot) => this.snapshots.restored(snapshot),
      onFailure,
    });
    this.applier.startAt(appliedAlready, log.clusterTime, machineAt);
    this.stickiness = new PromisedStickiness({ replica, storage, clock, onFailure });
    this.identification = new Identification({
      options,
      identity,
      replica,
      peerCalls: this.peerCalls,
      clock,
      capabilities,
      onMismatch: (id, expected) => this.rendezvous.mismatch(id, expected),
      onForgotten: (id, data) => this.duties.replaceData(id, data),
      onFailure,
    });
    this.snapshots = new Snapshots({
      options,
      replica,
      driver,
      applier: this.applier,
      store,
      clock,
      emitter,
      capabilities,
      latest: state.snapshot,
      oldestEntryAt: state.oldestEntryAt,
      onStale: () => {
        // Without a leader this fails, and the next one appends an entry anyway.
        this.duties.calls.call('barrier', {}, options.electionTimeoutMaxMs, true).catch(() => {});
      },
      onFailure,
    });
    this.watches = new Watches(this.calls);
    const shared = { replica, driver, capabilities, watches: this.watches, notLeader: () => this.notLeader() };
    this.vitals = new Vitals({
      replica,
      clock,
      emitter,
      peerCalls: this.peerCalls,
      options,
      capabilities,
      disk,
      applyLatency: figures.latency,
      memory,
      applied: () => ({ applied: this.applier.appliedCommands, failed: this.applier.rejectedCommands }),
      onBeat: (now) => {
        this.duties.autopilot.look(now);
        this.rendezvous.poll(now);
        disk.poll(now);
        this.snapshots.considerAgain(applied.current);
      },
      quorumStatus: () => quorumStatus(clusterInfo(options.clusterId, this), this.reachedVoters),
    });
    this.duties = new LeaderDuties({
      ...shared,
      options,
      clock,
      calls: this.calls,
      ids,
      emitter,
      logTimes: this.vitals.logTimes,
      peers: () => this.rendezvous,
      confirmLeader: (timeoutMs, callOptions) => this.confirmLeader(timeoutMs, callOptions),
    });
    this.rendezvous = new Rendezvous({
      options,
      identity,
      replica,
      driver,
      clock,
      emitter,
      peerCalls: this.peerCalls,
      leaderCalls: this.duties.calls,
      admission: this.identification.admission,
      held,
      onHealthChanged,
      onRestoredPeer: (id) => this.duties.autopilot.expedite(id),
      isReached: (id) => this.vitals.peers.isReached(id),
      onRemoved: () => {
        const message = `node ${identity.nodeId} was removed from the cluster; to use it again, move its data directory aside, run addNode('${identity.nodeId}') on a member, and start it`;
        onFailure(new RaftError('RAFT_NODE_REMOVED', message));
      },
      onFailure,
    });
    this.forwarded = new ForwardedProposals({ ...shared, transport, options, memory, disk });
    this.events = new ReplicaEvents({
      replica,
      stalls: this.vitals.stalls,
      emitter,
      logger,
      capabilities,
      onHealthChanged,
      elections: this.elections,
      proposals,
      duties: this.duties,
      rendezvous: this.rendezvous,
      admission: this.identification.admission,
      snapshots: this.snapshots,
    });
  }

  /** Reads everything back from an open storage, and gives the state machine its state. */
  static async load<C, R, Q, A>(
    options: ResolvedOptions<C, R, Q, A>,
    emitter: Emitter,
    lostWrites: boolean,
    onFailed: (error: RaftError) => void,
  ): Promise<Runtime<C, R, Q, A>> {
    const { storage, stateMachine, logCacheBytes, clock } = options;
    const durable = new DurableLog(storage, options.syncWrites);
    const store = new SnapshotStore(storage, () => new Promise((resolve) => clock.defer(resolve)));
    const kept = (await stateMachine.lastApplied?.()) ?? 0;
    const last = await lastBeforeRecovery(storage);
    const reading = { durable, snapshots: store, logCacheBytes, lostWrites, machineAt: last === undefined ? kept : 0 };
    const { identity, state } = await openData(options, reading);
    const hasPeers = options.peers.length > 1 || options.discovery !== undefined;
    const start = await holdStart(state, { storage, durable, hasPeers });
    const machineAt = last === undefined || kept === 0 ? kept : keptOf(kept, last, state);
    if (state.damaged.length === 0 && state.log.isWhole) await store.removeOthers(state.snapshot);
    const recovered = await recoverState({
      options,
      durable,
      store,
      state,
      machineAt,
      onExpired: (session) => emitter.emit('session.expired', { session }),
      onFailure: (error) => onFailed(RaftError.from(error, 'RAFT_STORAGE_FAILED')),
    });
    // From now on the word of the state machine counts again.
    if (last !== undefined) await storage.delete(foundedKey, { sync: true });
    const promised = await loadPromisedStickiness(storage);
    const loaded = [options, identity, durable, store, emitter, start, recovered, promised] as const;
    const runtime = new Runtime(...loaded, onFailed);
    try {
      await runtime.rendezvous.formation.load();
      await runtime.identification.registry.load();
      await runtime.capabilities.load();
      return runtime;
    } catch (error) {
      runtime.timers.end();
      throw error;
    }
  }

  /** Listens, and takes part from here on. */
  async start(): Promise<void> {
    const { transport, clock, random, logger, electionTimeoutMinMs } = this.options;
    this.rendezvous.members.syncPeers();
    this.hasTransport = true;
    const listening = transport.start({
      identity: this.identification.stated,
      clock,
      random,
      logger,
      maxReconnectDelayMs: electionTimeoutMinMs / 4,
      maxCommandBytes: this.options.maxCommandBytes,
      onMessage: (from, message) => this.receive(from, message),
      onReachable: (peer) => {
        logger.debug({ peer }, 'reachable');
        this.vitals.peers.reachable(peer);
      },
      onUnreachable: (peer, reason) => {
        logger.debug({ peer, reason }, 'unreachable');
        this.vitals.peers.unreachable(peer, reason);
        this.rendezvous.unreachable(peer, reason);
        this.proposals.unreachable(peer);
        this.duties.calls.unreachable(peer);
        this.driver.input(() => this.replica.unreachable(peer, this.driver.time()));
      },
    });
    await listening.catch((error: unknown) => {
      this.hasTransport = false;
      throw RaftError.from(error, 'RAFT_TRANSPORT_UNAVAILABLE');
    });
    this.rendezvous.start();
    if (this.rendezvous.restoredStart.report?.kind !== 'recovered') this.identification.start();
    this.disk.poll(clock.now());
    this.upkeep.start();
    this.stickiness.update();
    this.vitals.start();
    this.driver.wake();
  }

  /** Everything ends, and every call settles with `why`. */
  async stop(why: RaftError): Promise<void> {
    this.duties.tasks.stop();
    const writes = [
      this.driver.stop(),
      this.rendezvous.stop(),
      this.snapshots.stop(),
      this.identification.stop(),
      this.upkeep.stop(),
      this.stickiness.stop(),
      this.capabilities.stop(),
      this.disk.stop(),
    ];
    this.calls.rejectAll(why);
    if (this.hasTransport) await this.options.transport.stop();
    await Promise.all([...writes, this.applier.stop()]);
    await this.sessions.written?.catch(() => {});
    this.calls.rejectAll(why);
    this.timers.end();
  }

  private receive(from: Sender, message: Message): void {
    this.observing.received(from.id, message);
    switch (message.type) {
      case 'proposeRequest':
        return this.forwarded.receive(from, message);
      case 'proposeResponse':
        return this.proposals.answered(from.id, message, this.applied.current, this.replica.term);
      case 'formation':
        return this.rendezvous.formation.receive(speakerFrom(from), message);
      case 'callRequest':
        if (!this.peerCalls.serve(speakerFrom(from), message)) this.duties.calls.serve(from, message);
        return;
      case 'callResponse':
        if (!this.peerCalls.answered(from.id, message)) this.duties.calls.answered(from, message);
        return;
      default: {
        if (this.rendezvous.restoredStart.ignores(from.id)) return;
        const speaker = this.identification.hear(from, message);
        if (speaker !== null) this.driver.receive(speaker, message satisfies ConsensusMessage);
      }
    }
  }

  /** See `Replica.leaseUntil`. A leader whose event loop was blocked has none, whatever its clock says. */
  get leaseUntil(): number {
    this.driver.catchUp();
    return this.replica.leaseUntil;
  }

  /** Voters to whom messages arrive, as far as it is known, itself included. */
  private get reachedVoters(): number {
    return this.replica.configuration.voters.filter((id) => this.vitals.peers.lossOf(id) === null).length;
  }

  /** The timing of the options has changed. */
  retime(): void {
    this.driver.input(() => this.replica.retime(this.options, this.driver.time()));
    this.stickiness.update();
  }

  /** Whoever leads now has heard from a majority since the call. */
  private confirmLeader(timeoutMs: number, options: CallOptions | undefined): Promise<number> {
    return new Promise((resolve, reject) => {
      const call = new IndexCall(this.calls, () => indexIsLate(this.replica.leader), true, resolve, reject);
      if (this.calls.open(call, timeoutMs, options?.signal)) this.reads.add(call);
    });
  }

  /** Resolves when the log before a new snapshot is gone from the disk. */
  private async compactLog(): Promise<void> {
    const { replica, driver, watches, options } = this;
    if (options.compactionIntervalMs === 0) return;
    const late = (): RaftError => new RaftError('RAFT_COMPACTION_FAILED', 'the log was not compacted in time');
    // After a start the log is still being applied, and a snapshot would replace only a part of it.
    const { lastIndex } = replica.log;
    const isApplied = (): boolean => this.applied.current >= Math.min(lastIndex, replica.log.lastIndex);
    await watches.until(isApplied, late, 2 * options.electionTimeoutMaxMs).catch((error: RaftError) => {
      if (error.code !== 'RAFT_COMPACTION_FAILED') throw error;
    });
    const { index } = await this.snapshots.snapshotter.take();
    driver.input(() => replica.compact(index));
    await watches.until(
      () => replica.log.start.index >= index && !replica.writes.hasCompaction && !replica.writes.writing,
      late,
      options.snapshotTimeoutMs,
    );
  }

  readLog(options: ReadLogOptions): Promise<readonly LogEntry[]> {
    return readLog({ replica: this.replica, durable: this.durable, storage: this.options.storage }, options);
  }

  notLeader(): RaftError {
    const { leader, id } = this.replica;
    return new NotLeaderError({ nodeId: id, leaderId: leader, leaderAddress: this.addressOf(leader) });
  }

  /** `host:port` of a member's transport. */
  addressOf(id: string | null): string | null {
    const member = this.replica.configuration.members.find((candidate) => candidate.id === id);
    return member === undefined ? null : `${member.address}:${member.port}`;
  }

  // What the driver hands on.

  feed(time: Time): void {
    this.proposals.feed(this.replica, time, (id) => this.addressOf(id));
    this.reads.feed(this.replica, time);
  }

  installing(write: LogWrite): StoredSnapshot | null {
    return this.snapshots.installing(write);
  }

  readonly salvage: Salvage = (range) => this.upkeep.log.salvage(range);

  written(write: LogWrite, durationMs: number): void {
    this.observing.written(write, durationMs);
    this.vitals.syncLatency.record(durationMs);
    const { blocks, compactTo, install } = write;
    this.disk.wrote(blocks.reduce((bytes, block) => bytes + block.byteLength, 0));
    const first = blocks[0];
    if (first !== undefined)
      this.emitter.emit('log.appended', { from: first.firstIndex, to: blocks.at(-1)!.lastIndex });
    if (compactTo !== null) this.emitter.emit('log.compacted', { to: compactTo.index });
    const start = install ?? compactTo;
    if (start !== null) this.sessions.compacted(start.index);
    this.snapshots.installed(write);
  }

  carryOut(effects: Effects): void {
    const { replica, upkeep, driver } = this;
    this.observing.carriedOut(effects);
    this.watches.look();
    this.duties.tasks.look();
    this.committedTo(replica.commit);
    if (replica.installing === null) this.applier.applyTo(effects.applyTo);
    for (const { id, index } of effects.reads) this.reads.answered(id, index);
    this.snapshots.carryOut(effects);
    for (const { peer, from, maxEntries, maxBytes } of effects.logReads) {
      upkeep.log.read(from, maxEntries, maxBytes).then(
        (blocks) => driver.input(() => replica.logRead(peer, from, blocks, driver.time())),
        (error: unknown) => this.failed(RaftError.from(error, 'RAFT_STORAGE_FAILED')),
      );
    }
  }

  event(event: ReplicaEvent): void {
    this.events.handle(event);
  }

  failed(error: RaftError): void {
    if (error.code === 'RAFT_STORAGE_FAILED' || error.code === 'RAFT_STORAGE_CORRUPT') {
      this.emitter.emit('storage.failed', { error: error.message });
    }
    this.onFailed(error);
  }

  private committedTo(index: number): void {
    if (index === this.committed) return;
    this.emitter.emit('log.committed', { from: this.committed + 1, to: index });
    this.observing.committed(this.committed + 1, index);
    this.committed = index;
  }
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
