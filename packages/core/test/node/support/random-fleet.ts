import { seededRandom } from '../../../../../tooling/vitest/random.ts';
import { memoryDiscovery } from '../../../src/index.js';
import { after, clock } from './clock.js';
import { Fleet, ofGuide } from './fleet.js';

/** A fleet with the guide's settings under constant writes, whose platform, disks and threads can misbehave. */
export class RandomFleet extends Fleet {
  /** The instances that have passed their readiness check, and are not stopping. */
  readonly ready = new Set<string>();
  readonly stopping = new Set<string>();
  readonly problems: string[] = [];
  /** Disks stand still until these times, by id. `all` stands for every instance. */
  readonly stalledUntil = new Map<string, number>();
  /** For how long the registry lists an instance after its crash. */
  private readonly listedMs = new Map<string, number>();
  private readonly acknowledged = new Set<number>();
  private instances = 0;
  private lastWriteAt = 0;
  private isWriting = true;

  constructor(
    readonly random: () => number,
    readonly settings = ofGuide,
  ) {
    super([], { heartbeatIntervalMs: 150, electionTimeoutMinMs: 1_000, electionTimeoutMaxMs: 2_000, random });
    const usualMs = this.pick([1, 10, 40, 120]);
    const isStalled = (id) => clock.now() < Math.max(...[id, 'all'].map((key) => this.stalledUntil.get(key) ?? 0));
    this.syncMs = (id) => (isStalled(id) ? Infinity : usualMs);
  }

  static async ofSeed(seed: number, settings = ofGuide): Promise<RandomFleet> {
    const fleet = new RandomFleet(seededRandom(seed), settings);
    await Promise.all([1, 2, 3].map(() => fleet.deploy({ bootstrapExpect: 3 })));
    void fleet.keepWriting();
    return fleet;
  }

  pick<T>(list: Iterable<T>): T {
    const items = [...list];
    return items[Math.floor(this.random() * items.length)];
  }

  /** Starts an instance, and resolves with its id when it is ready. */
  async deploy(overrides = {}): Promise<string> {
    const id = `i${++this.instances}`;
    const options = { ...this.settings, autoRejoin: true, discovery: this.discoveryOf(id), ...overrides };
    const node = await this.launch(id, options);
    node.closed.catch((error) => this.problems.push(`${id} has failed: ${error.message}`));
    node.on('cluster.updated', () => this.checkLimit(node));
    const isReady = () => node.catchUp({ timeoutMs: 3_000 }).then(Boolean, () => false);
    for (const deadline = clock.now() + 70_000; !(await isReady()); await after(50)) {
      if (clock.now() > deadline) throw new Error(`${id} has not become ready: ${node.why()}`);
    }
    this.ready.add(id);
    return id;
  }

  fillTo(size: number): Promise<string[]> {
    return Promise.all(Array.from({ length: size - this.live.size }, () => this.deploy()));
  }

  /** Stops the instances gracefully, within a moment of each other. */
  async retire(ids: readonly string[]): Promise<void> {
    const gapMs = this.pick([0, 0, 5, 50, 500]);
    const retireOne = async (id: string, i: number) => {
      await after(i * gapMs * this.random());
      if (!this.ready.delete(id)) return;
      this.stopping.add(id);
      await this.stop(id);
      this.stopping.delete(id);
    };
    await Promise.all(ids.map(retireOne));
  }

  /** The instance never returns. A registry may go on listing it for good, as Kubernetes does with a lost pod. */
  async lose(id: string): Promise<void> {
    if (!this.ready.delete(id)) return;
    this.listedMs.set(id, this.pick([10_000, Infinity]));
    await this.crash(id);
  }

  /** Waits until the members are the running instances, and a new write has succeeded. */
  async recovers(): Promise<void> {
    const began = clock.now();
    await this.settles(this.settings.maxVoters);
    await this.until(() => this.lastWriteAt > began);
  }

  /** The acknowledged writes that a running instance lacks, or has twice. */
  async wrongWrites(): Promise<number[]> {
    this.isWriting = false;
    await after(6_000);
    const totals = await Promise.all([...this.live].map(async (id) => (await this.node(id).read('total')).value));
    return [...this.acknowledged].filter((total) => totals.some((other) => other !== totals[0] || other < total));
  }

  override async [Symbol.asyncDispose](): Promise<void> {
    this.isWriting = false;
    await super[Symbol.asyncDispose]();
  }

  /** Each write adds 1 and returns the total, so a total that is returned twice shows a lost write. */
  async keepWriting(): Promise<void> {
    const acknowledge = ({ value: total }) => {
      if (this.acknowledged.has(total)) this.problems.push(`two writes have returned the total ${total}`);
      this.acknowledged.add(total);
      this.lastWriteAt = clock.now();
    };
    for (; this.isWriting; await after(1_000 * this.random())) {
      this.node(this.pick(this.ready))
        ?.apply({ add: 1 }, { timeoutMs: 5_000 })
        .then(acknowledge, () => {});
    }
  }

  private checkLimit(node): void {
    const { clusterSize } = node.clusterInfo();
    if (clusterSize > this.settings.maxVoters) this.problems.push(`there are ${clusterSize} voters`);
  }

  private discoveryOf(id: string) {
    const plain = memoryDiscovery({ registry: this.registry });
    const unlist = (method: 'unregister' | 'stop') => async () => {
      const delayMs = this.listedMs.get(id);
      if (delayMs === undefined) await plain[method]();
      else if (delayMs < Infinity) void after(delayMs).then(() => plain[method]());
    };
    return { ...plain, unregister: unlist('unregister'), stop: unlist('stop') };
  }
}
