import type { EngineModule } from './engine/core.js';
import { type Coverage, emptyCoverage } from './engine/coverage.js';
import { EventQueue, type Scheduled } from './engine/queue.js';
import { Rng } from './engine/random.js';
import { Trace } from './engine/trace.js';
import { Violation } from './engine/violation.js';
import { SimulatedHost } from './host.js';
import { CloneChecker } from './invariants/clones.js';
import { Ledger } from './invariants/ledger.js';
import type { Backup, CloneChecks, Duty, Host, Network, World, WorldOptions } from './model.js';
import { SimulatedNetwork } from './network/network.js';
import type { Plan } from './plan.js';
import type { SimulatedProcess } from './run.js';

/** More steps than this in one virtual second count as a livelock. */
const maxStepsPerSecond = 200_000;

export class SimulatedWorld implements World {
  now = 0;
  steps = 0;
  phase: 'safety' | 'liveness' = 'safety';
  violation: Violation | null = null;
  lastLeader: string | null = null;
  onDuty: Duty | null = null;
  founding: string | null = null;
  backup: Backup | null = null;
  readonly epoch: number;
  readonly rng: Rng;
  readonly streams: { readonly disk: Rng; readonly network: Rng };
  readonly trace: Trace;
  readonly coverage: Coverage;
  readonly ledger: Ledger;
  readonly network: Network;
  readonly hosts: readonly Host[];
  readonly clones: CloneChecks = new CloneChecker(this);
  readonly engine: EngineModule;
  private readonly queue = new EventQueue();
  burst: (count: number, on?: Host) => void = () => {};
  administrative = 0;
  private touched: { readonly host: Host; readonly run: SimulatedProcess } | null = null;
  private secondBegan = 0;
  private stepsInSecond = 0;

  constructor(
    readonly seed: number,
    readonly plan: Plan,
    readonly options: WorldOptions,
    /** The lost cluster that this one is made from. */
    predecessor?: World,
  ) {
    this.engine = options.engine;
    this.epoch = predecessor === undefined ? 0 : predecessor.epoch + 1;
    this.coverage = predecessor?.coverage ?? emptyCoverage();
    this.rng = new Rng(seed, this.epoch === 0 ? 'world' : `world ${this.epoch}`);
    this.streams = { disk: this.rng.stream('disk'), network: this.rng.stream('network') };
    this.trace = new Trace(options.verbose, () => this.now);
    this.ledger = new Ledger(this);
    this.network = new SimulatedNetwork(this);
    const length = plan.nodes + plan.spares + (plan.learners ?? 0);
    this.hosts = Array.from({ length }, (_, i) => new SimulatedHost(this, i, `n${i + 1}`));
  }

  host(id: string): Host | undefined {
    return this.hosts.find((host) => host.id === id);
  }

  get leader(): Host | null {
    let leader: Host | null = null;
    for (const host of this.hosts) {
      if (host.leads && (leader === null || host.run!.node.term > leader.run!.node.term)) leader = host;
    }
    return leader;
  }

  schedule(delayMs: number, action: () => void): Scheduled {
    return this.queue.add(this.now + delayMs, action);
  }

  touch(host: Host, run: SimulatedProcess): void {
    if (run.number > 0) this.touched = { host, run };
  }

  violate(invariant: string, message: string): void {
    this.violation ??= new Violation(invariant, message, this.now);
  }

  *runUntil(until: number): Generator<void, void> {
    for (;;) {
      const event = this.queue.next(until);
      if (event === undefined) break;
      this.step(event);
      yield;
      this.check();
    }
    this.now = Math.max(this.now, until);
  }

  private step(event: Scheduled): void {
    this.steps++;
    if (event.at >= this.secondBegan + 1_000) {
      this.secondBegan = event.at;
      this.stepsInSecond = 0;
    }
    if (++this.stepsInSecond > maxStepsPerSecond) {
      this.violate('progress', 'the cluster is busy, and time hardly passes');
    }
    this.now = event.at;
    event.action();
  }

  private check(): void {
    const { touched } = this;
    if (touched !== null) {
      this.touched = null;
      touched.host.watch.check(touched.run);
    }
    if (this.violation !== null) throw this.violation;
  }
}
