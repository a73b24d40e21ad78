import type { PeerAddress, RaftError, RaftNodeOptions } from '@raft/core';
import { VirtualClock } from './clock.js';
import type { CrashPoint } from './crash-points.js';
import { Disk, type DiskCopy, type Rotten } from './disk/disk.js';
import { type DiskBehaviour, healthyDisk } from './disk/faults.js';
import type { LogImage } from './disk/log-image.js';
import { VirtualStorage } from './disk/storage.js';
import { inspect } from './engine/inspect.js';
import type { Scheduled } from './engine/queue.js';
import type { Rng } from './engine/random.js';
import { isBeyondBudget, isHealed, promisedBy } from './fault-budget.js';
import { HostChecker } from './invariants/host-checker.js';
import { startLeaderTask } from './invariants/leader-tasks.js';
import { listen } from './listen.js';
import { MachineClock } from './machine-clock.js';
import type { Abandon, Harm, Host, HostChecks, Promised, World } from './model.js';
import { SimulatedEndpoint } from './network/endpoint.js';
import { Operator } from './operator.js';
import { registryOptions } from './registry-options.js';
import { SimulatedProcess } from './run.js';
import { InjectedSnapshotFailure } from './workload/machine.js';

/** The options by which a node finds its cluster. */
export type Contacts = Pick<RaftNodeOptions, 'peers' | 'join' | 'discovery' | 'bootstrapExpect'>;

export class SimulatedHost implements Host {
  address: PeerAddress;
  isMoving = false;
  listed: readonly PeerAddress[] | null = null;
  readonly disk: Disk;
  readonly clock: MachineClock;
  readonly watch: HostChecks;
  readonly random: Rng;
  readonly rng: Rng;
  behaviour: DiskBehaviour = healthyDisk();
  hungOperations: (() => void)[] = [];
  run: SimulatedProcess | null = null;
  turnMs = 0;
  maxLatenessMs = 0;
  maxApplyMs = 0;
  maxQueryMs = 0;
  applicationVersion: number;
  highestVersion: number;
  maxSnapshotPieceMs = 0;
  snapshotFailureRate = 0;
  harm: Harm | null = null;
  rotten: { readonly run: SimulatedProcess; readonly record: Rotten } | null = null;
  promised: Promised | null = null;
  copy: DiskCopy | null = null;
  held = false;
  forgetsPeers = false;
  joins = false;
  isFormerMember = false;
  /** The durable logs from before each storage fault. */
  private witnesses: LogImage[] = [];
  wasHarmed = false;
  readonly waiting = new Set<Abandon>();
  private runs = 0;
  private paused = false;
  private resumedAt = Number.NEGATIVE_INFINITY;
  private withheld: { readonly run: SimulatedProcess; readonly action: () => void }[] = [];
  private armedCrash: { readonly points: readonly CrashPoint[]; countdown: number } | null = null;

  constructor(
    readonly world: World,
    readonly number: number,
    readonly id: string,
    readonly name: string = id,
    watch?: HostChecks,
  ) {
    this.address = { id, address: name, port: 7_000 + number };
    this.applicationVersion = world.plan.latestVersion ?? 1;
    this.highestVersion = this.applicationVersion;
    this.rng = world.rng.stream(`host ${name}`);
    this.random = world.rng.stream(`node ${name}`);
    this.clock = new MachineClock(this.rng.between(1_000, 1_000_000));
    this.watch = watch ?? new HostChecker(this);
    this.disk = new Disk(this.watch);
  }

  get isClone(): boolean {
    return false;
  }

  get isFounder(): boolean {
    return this.number < this.world.plan.nodes;
  }

  get isMember(): boolean {
    const runtime = this.isUp ? inspect(this.run!.node) : null;
    return runtime?.replica.log.configuration.members.some(({ id }) => id === this.id) ?? false;
  }

  get isUp(): boolean {
    return this.run !== null && this.run.state === 'running';
  }

  get isPaused(): boolean {
    return this.paused;
  }

  get isBehind(): boolean {
    return this.paused || this.world.now - this.resumedAt < 1;
  }

  holds(index: number, term: number): boolean {
    return this.disk.durableLog.holds(index, term) || this.witnesses.some((log) => log.holds(index, term));
  }

  harmed(harm: Harm): void {
    const { world } = this;
    this.promised = this.harm === null && harm === 'damaged' ? promisedBy(this.disk) : null;
    if (this.harm === null) this.checkHealed();
    this.harm = harm;
    // With all members in `peers`, an empty node would try to bootstrap a cluster of those.
    this.listed = null;
    this.wasHarmed = true;
    this.witnesses.push(this.disk.durableLog.copy());
    // After a recovery, most machines are empty ones that wait to be added.
    if (harm === 'replaced') return;
    const harmed = world.hosts.filter((host) => host.harm !== null).length;
    if (harmed > (world.hosts.length - 1) / 2) world.coverage.beyondBudget++;
  }

  private checkHealed(): void {
    this.world.schedule(500, () => {
      if (!isHealed(this)) {
        this.checkHealed();
        return;
      }
      this.world.coverage.healed++;
      this.world.trace.line(this.name, () => 'is well again');
      this.harm = null;
      this.rotten = null;
      this.promised = null;
      this.witnesses = [];
    });
  }

  replaced(): void {
    this.held = false;
    this.harm = 'replaced';
    this.forgetsPeers = true;
    this.disk.wipe();
  }

  post(run: SimulatedProcess, delayMs: number, action: () => void): Scheduled {
    return this.world.schedule(delayMs, () => this.enter(run, action));
  }

  enter(run: SimulatedProcess, action: () => void): void {
    if (run.dead) return;
    if (this.paused) {
      this.withheld.push({ run, action });
      return;
    }
    this.world.touch(this, run);
    action();
  }

  pause(): void {
    this.paused = true;
  }

  resume(): void {
    if (!this.paused) return;
    this.paused = false;
    this.resumedAt = this.world.now;
    const { withheld } = this;
    this.withheld = [];
    for (const { run, action } of withheld) this.post(run, 0, action);
  }

  timerLateness(): number {
    return this.maxLatenessMs === 0 ? 0 : this.rng.between(0, this.maxLatenessMs);
  }

  applyDelay(): number {
    return this.maxApplyMs === 0 || this.rng.chance(0.5) ? 0 : this.rng.between(0, this.maxApplyMs);
  }

  snapshotDelay(): number {
    return this.maxSnapshotPieceMs === 0 ? 0 : this.rng.between(0, this.maxSnapshotPieceMs);
  }

  snapshotFails(): boolean {
    return this.snapshotFailureRate > 0 && this.rng.chance(this.snapshotFailureRate);
  }

  start(): void {
    if (this.run !== null || this.held) return;
    const { world } = this;
    const run = new SimulatedProcess(++this.runs, this.disk.live.keys.length > 0);
    this.run = run;
    run.startedAt = world.now;
    run.applicationVersion = this.applicationVersion;
    run.clock = new VirtualClock(this, run);
    run.machine = world.options.application.machine(this, run);
    const { RaftNode } = world.engine;
    const contacts = this.contacts(run);
    run.peers = contacts.peers ?? [];
    run.join = [contacts.join ?? []].flat();
    run.node = new RaftNode({
      ...world.plan.tuningOf(this.number),
      nodeId: this.id,
      clusterId: 'simulated',
      ...contacts,
      stateMachine: run.machine,
      storage: new VirtualStorage(this, run),
      transport: new SimulatedEndpoint(world.network, this, run),
      clock: run.clock,
      random: this.random.next,
    });
    if (run.recovers) world.coverage.restarts++;
    world.trace.line(this.name, () => `starts (run ${run.number})`);
    world.touch(this, run);
    this.observe(run);
    run.node.start().then(
      () => {
        if (run.dead || run.state !== 'starting') return;
        run.state = 'running';
        world.trace.line(this.name, () => `is up in term ${run.node.term}`);
        this.started(run);
      },
      (error: RaftError) => this.failed(run, error),
    );
  }

  protected observe(run: SimulatedProcess): void {
    listen(this, run);
  }

  protected started(run: SimulatedProcess): void {
    startLeaderTask(this, run);
  }

  protected contacts(run: SimulatedProcess): Contacts {
    return { ...registryOptions(this, run), ...this.founding(run) };
  }

  private founding(run: SimulatedProcess): Contacts {
    const { options, hosts, plan } = this.world;
    if (options.discovery !== undefined) {
      return { discovery: options.discovery(this, run), bootstrapExpect: plan.nodes };
    }
    if (this.listed !== null) return { peers: this.listed };
    if (this.joins) return { join: hosts.map(({ address: { address, port } }) => `${address}:${port}`) };
    const isTold = this.isFounder && !this.forgetsPeers;
    return { peers: isTold ? hosts.filter((host) => host.isFounder).map((host) => host.address) : [] };
  }

  failed(run: SimulatedProcess, error: RaftError): void {
    if (run.dead || run.state === 'failed') return;
    run.state = 'failed';
    this.world.coverage.selfStops++;
    this.world.trace.line(this.name, () => `fails: ${error.code} ${error.message}`);
    const isDisowned = this.isDisownedBy(error);
    // Its intact records may end in a time when it had no peer to be repaired from. It then refuses to start, and is replaced.
    const isRefused = isDisowned || (this.harm === 'damaged' && error.code === 'RAFT_STORAGE_CORRUPT' && this.wasAlone);
    const isDamaged = error.code === 'RAFT_STORAGE_CORRUPT' && (this.harm === 'rotten' || isBeyondBudget(this.world));
    if (isRefused || isDamaged) run.excuse(`its storage was ${this.harm}`);
    if (isInjectedAtJump(error)) run.excuse('its first snapshot after a recovery was made to fail');
    if (error.code === 'RAFT_CLUSTER_MISMATCH' && this.isFormerMember) run.excuse('it belongs to the lost cluster');
    if (error.code === 'RAFT_INTERNAL' && !this.world.options.countAssertions) run.excuse('assertions do not count');
    if (error.code === 'RAFT_NODE_REMOVED' && this.world.plan.faults.includes('membership')) {
      run.excuse('it was removed');
    }
    if (error.code === 'RAFT_UNSUPPORTED_VERSION' && run.applicationVersion < (this.world.plan.latestVersion ?? 1)) {
      run.excuse('its application is too old');
      // The operator follows the error.
      this.applicationVersion = Math.max(
        this.applicationVersion,
        run.applicationVersion + 1,
        Number(error.details.version),
      );
      this.applicationVersion = Math.min(this.applicationVersion, this.world.plan.latestVersion ?? 1);
      this.highestVersion = Math.max(this.highestVersion, this.applicationVersion);
    }
    if (run.excused === null) {
      const name = error.code === 'RAFT_INTERNAL' ? 'engine assertion' : 'unexpected failure';
      const cause = error.cause instanceof Error ? ` (${error.cause.stack})` : '';
      this.world.violate(name, `${this.id} failed: ${error.code} ${error.message}${cause}`);
    }
    this.post(run, 10, () => {
      this.crash('after it failed');
      if (isRefused) this.refused();
      // Like a supervisor, restart a removed member with a growing delay.
      else {
        this.startLater(
          error.code === 'RAFT_NODE_REMOVED' ? this.rng.scaled(1_000, 30_000) : this.rng.scaled(50, 5_000),
        );
      }
    });
  }

  private isDisownedBy({ code, details }: RaftError): boolean {
    // An old copy of the storage comes without the database that its checkpoint needs.
    if (this.harm === 'copied' && details.checkpoint !== undefined) return true;
    return this.harm !== null && ['RAFT_IDENTITY_CONFLICT', 'RAFT_NODE_REMOVED'].includes(code);
  }

  /** Whether it has ever been the only member. */
  private get wasAlone(): boolean {
    const configurations = [...this.world.ledger.configurations.values()];
    return configurations.some(({ members }) => members.length === 1 && members[0]!.id === this.id);
  }

  /** A supervisor keeps restarting the node until an operator acts on its error. */
  private refused(): void {
    this.world.coverage.refusals++;
    if (this.rng.chance(0.6)) {
      this.startLater(this.rng.scaled(50, 1_000));
      return;
    }
    this.held = true;
    new Operator(this).replace();
  }

  crash(how: string): void {
    const { run, world } = this;
    if (run === null) return;
    const recovering = run.recovers && run.state === 'starting';
    this.end(run);
    const { kept, lost } = this.disk.crash(this.rng);
    world.trace.line(this.name, () => `crashes ${how}; ${lost} writes lost, ${kept} unsynced ones kept`);
    world.trace.mix(5, this.number, lost);
    world.coverage.crashes++;
    if (recovering) world.coverage.recoveryCrashes++;
    world.coverage.lostWrites += lost;
    if (lost > 0 && kept > 0) world.coverage.tornTails++;
  }

  end(run: SimulatedProcess): void {
    run.dead = true;
    this.run = null;
    this.armedCrash = null;
    this.hungOperations = [];
    this.withheld = [];
    this.paused = false;
    this.behaviour = { ...this.behaviour, hung: false, armed: null };
    this.world.network.closed(this);
    for (const abandon of [...this.waiting]) abandon();
    this.waiting.clear();
  }

  startLater(delayMs: number): void {
    this.world.schedule(delayMs, () => this.start());
  }

  armCrash(points: readonly CrashPoint[], countdown: number): void {
    this.armedCrash = { points, countdown };
  }

  disarm(): void {
    this.armedCrash = null;
  }

  crashPoint(point: CrashPoint): void {
    const armed = this.armedCrash;
    if (armed === null || this.run === null || !armed.points.includes(point) || armed.countdown-- > 0) return;
    this.world.coverage.boundaryCrashes++;
    this.crash(point);
    this.startLater(this.rng.scaled(50, 10_000));
  }

  stopCleanly(graceful: boolean, then: () => void): void {
    const { run, world } = this;
    if (run === null || run.state !== 'running') return;
    run.state = 'stopping';
    world.coverage.cleanStops++;
    world.trace.line(this.name, () => `is asked to stop${graceful ? ' gracefully' : ''}`);
    run.node.stop({ graceful, timeoutMs: 1_000 }).then(
      () => {
        if (run.dead) return;
        run.state = 'stopped';
        world.touch(this, run);
        this.post(run, 0, () => {
          if (this.waiting.size > 0) {
            world.violate('calls settle', `${this.waiting.size} calls of ${this.id} were pending after stop()`);
          }
          if (run.clock.armed > 0) {
            world.violate('no leaked timer', `${run.clock.armed} timers of ${this.id} were armed after stop()`);
          }
          this.end(run);
          then();
        });
      },
      (error: RaftError) => {
        if (run.dead) return;
        if (error.code !== 'RAFT_TIMEOUT' || run.operations === 0) {
          world.violate('stop settles', `stop() of ${this.id} rejected: ${String(error)}`);
          return;
        }
        this.crash('because it does not stop');
        then();
      },
    );
  }

  get leads(): boolean {
    const runtime = this.isUp ? inspect(this.run!.node) : null;
    return runtime !== null && runtime.replica.leadership !== null;
  }
}

/** The snapshot of an index jump is the only one that a node cannot do without. */
function isInjectedAtJump({ cause, message }: RaftError): boolean {
  return cause instanceof InjectedSnapshotFailure && message.startsWith('the first snapshot');
}
