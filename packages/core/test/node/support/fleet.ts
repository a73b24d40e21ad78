import { seededRandom } from '../../../../../tooling/vitest/random.ts';
import { type Line, recordingLogger } from '../../../../../tooling/vitest/recording-logger.ts';
import { defaultTuning, MemoryRegistry, memoryDiscovery, memoryStorage, memoryTransport } from '../../../src/index.js';
import { after, clock } from './clock.js';
import { TestCluster, until } from './cluster.js';

type Overrides = Parameters<TestCluster['start']>[1];

const { heartbeatIntervalMs, electionTimeoutMinMs, electionTimeoutMaxMs } = defaultTuning;

export const leaving = { leaveOnStop: true, removeUnlistedAfterMs: 15_000 };

/** The settings of docs/guides/replaced-instances.md for five instances or more. */
export const ofGuide = { ...leaving, maxVoters: 5, deadServerCleanup: true, autoRemoveAfterMs: 10_000 };

/** The guide's settings for three or four instances. */
export const ofSmallFleet = { ...ofGuide, maxVoters: 3, minQuorum: 2 };

/** Instances i1, i2, … with a registry, the default timing, and disks whose syncs take virtual time. */
export class Fleet extends TestCluster {
  readonly registry = new MemoryRegistry();
  readonly live = new Set<string>();
  readonly lines: Line[] = [];
  syncMs = (_id: string) => 2;
  slowestStopMs = 0;
  private count = 0;
  private writes = 0;

  /** i1 is the leader. */
  static async of(size: number, overrides: Overrides = {}): Promise<Fleet> {
    const timing = { heartbeatIntervalMs, electionTimeoutMinMs, electionTimeoutMaxMs };
    const fleet = new Fleet([], { ...timing, random: seededRandom(1), autoRejoin: true, ...overrides });
    await fleet.add(size, { bootstrapExpect: size });
    await fleet.node('i1').transferLeadership('i1');
    await fleet.write();
    return fleet;
  }

  /** Starts new instances, and waits until they are ready, which is before they vote. */
  add(count = 1, overrides: Overrides = {}): Promise<string[]> {
    return Promise.all(Array.from({ length: count }, () => this.up(`i${++this.count}`, overrides)));
  }

  async up(id: string, overrides: Overrides = {}): Promise<string> {
    const node = await this.launch(id, overrides);
    await this.until(() => node.leader !== null);
    await node.catchUp({ timeoutMs: 60_000 });
    return id;
  }

  launch(id: string, overrides: Overrides = {}) {
    this.live.add(id);
    if (!this.storages.has(id)) this.storages.set(id, this.newDisk(id));
    return this.start(id, {
      discovery: memoryDiscovery({ registry: this.registry }),
      transport: memoryTransport({ network: this.network, port: Number(id.slice(1)) }),
      logger: recordingLogger(this.lines),
      ...overrides,
    });
  }

  /** Stops the instances gracefully and at once. */
  async stop(...ids: string[]): Promise<void> {
    const began = clock.now();
    for (const id of ids) this.live.delete(id);
    await Promise.all(ids.flatMap((id) => [this.node(id).stop(), this.node(id).closed]));
    this.slowestStopMs = Math.max(this.slowestStopMs, clock.now() - began);
  }

  async crash(...ids: string[]): Promise<void> {
    for (const id of ids) this.live.delete(id);
    await Promise.all(ids.map((id) => this.node(id).stop({ graceful: false })));
  }

  /** Rejects unless a write succeeds, and finds all earlier ones. */
  async write(timeoutMs = 10_000): Promise<void> {
    const { value } = await (await this.leader()).apply({ add: 1 }, { timeoutMs });
    if (value !== ++this.writes) throw new Error(`write ${this.writes} has the result ${value}`);
  }

  /** The latest configuration of any running instance. */
  get configuration() {
    const started = [...this.live].map((id) => this.node(id)).filter(({ state }) => state !== 'starting');
    const all = started.map((node) => node.configuration());
    return all.sort((a, b) => b.index - a.index)[0]!.configuration;
  }

  /** Waits until the running instances are the only members, and all vote that a limit admits. */
  settles(maxVoters = Infinity): Promise<void> {
    return this.until(() => {
      const { voters, oldVoters, learners } = this.configuration;
      const hasVoters = oldVoters === null && voters.length === Math.min(this.live.size, maxVoters);
      return hasVoters && `${[...voters, ...learners].sort()}` === `${[...this.live].sort()}`;
    });
  }

  until(check: () => boolean): Promise<void> {
    return until(check, { step: () => after(50) });
  }

  override async [Symbol.asyncDispose](): Promise<void> {
    this.syncMs = () => 0;
    await super[Symbol.asyncDispose]();
  }

  private newDisk(id: string) {
    const storage = memoryStorage();
    const batch = storage.batch.bind(storage);
    storage.batch = async (ops, options) => {
      await batch(ops, options);
      // In steps, so that a hung disk can recover.
      for (let ms = 0; options?.sync && ms < this.syncMs(id); ms += 500) {
        await after(Math.min(500, this.syncMs(id) - ms));
      }
    };
    return storage;
  }
}
