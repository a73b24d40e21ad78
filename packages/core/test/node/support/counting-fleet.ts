import { seededRandom } from '../../../../../tooling/vitest/random.ts';
import { after } from './clock.js';
import { defaultTiming } from './distant-cluster.js';
import { Fleet } from './fleet.js';

/** Log entries are left out: one that changes the configuration lists all members. */
const bytesOf = ({ blocks, ...message }) => JSON.stringify(message).length;

/** A fleet that counts what each instance sends and syncs. */
export class CountingFleet extends Fleet {
  private costs = new Map<string, { messages: number; bytes: number; syncs: number }>();

  constructor(readonly voters: number) {
    super([], { ...defaultTiming, random: seededRandom(1), autoRejoin: true, maxVoters: voters, minQuorum: 2 });
    // The disk asks several times for each sync, so a sync that takes no time is the one that can be counted.
    this.syncMs = (id) => {
      this.costOf(id).syncs++;
      return 0;
    };
  }

  /** Starts the voters and the learners at the same moment. */
  async form(learners: number): Promise<void> {
    await this.add(this.voters + learners, { bootstrapExpect: this.voters });
    await this.settles(this.voters);
    await after(1_000);
  }

  /** What `work` costs the busiest instance, and the messages of all. */
  async measure(work: () => Promise<unknown>) {
    this.costs = new Map();
    await work();
    const all = (kind) => [...this.costs.values()].map((cost) => cost[kind]);
    const [messages, bytes, syncs] = ['messages', 'bytes', 'syncs'].map((kind) => Math.max(0, ...all(kind)));
    return { messages, bytes, syncs, allMessages: all('messages').reduce((sum, count) => sum + count, 0) };
  }

  override make(id: string, { transport, ...overrides }) {
    const send = (to, message) => {
      this.costOf(id).messages++;
      this.costOf(id).bytes += bytesOf(message);
      transport.send(to, message);
    };
    return super.make(id, { ...overrides, transport: { ...transport, send } });
  }

  private costOf(id: string) {
    if (!this.costs.has(id)) this.costs.set(id, { messages: 0, bytes: 0, syncs: 0 });
    return this.costs.get(id)!;
  }
}
