import { seededRandom } from '../../../../../tooling/vitest/random.ts';
import { MemoryRegistry } from '../../../src/index.js';
import { port } from './address-network.js';
import { after, until } from './clock.js';
import { at, type Host, type Settings, Sites } from './sites.js';

/** How the cluster begins. Members that come later have the shared `join` list, unless there is a registry. */
export const setups = ['three initial members', 'one initial member', 'a registry'] as const;

/** A cluster whose members are started, stopped and moved by their ids, with the settings that an operator would give them. */
export class RandomSites {
  readonly sites = new Sites();
  readonly down = new Set<string>();
  readonly random: () => number;
  private readonly registry: MemoryRegistry | null;
  /** The members in the option `peers`, and those of them that have the option. All others have `join`. */
  private listed: string[];
  private withPeers: string[];
  private readonly siteOf: Record<string, string> = {};
  private moves = 0;

  constructor(seed: number, setup: (typeof setups)[number]) {
    this.random = seededRandom(seed);
    this.registry = setup === 'a registry' ? new MemoryRegistry() : null;
    this.listed = setup === 'one initial member' ? ['a'] : ['a', 'b', 'c'];
    this.withPeers = this.listed;
    const delayMs = this.pick([1, 1, 20]);
    this.sites.network.delayMs = () => delayMs;
  }

  get ids(): string[] {
    return Object.keys(this.sites.members);
  }

  /** The running members, in a random order. */
  get up(): string[] {
    const keyed = this.ids.filter((id) => !this.down.has(id)).map((id) => ({ id, key: this.random() }));
    return keyed.sort((one, other) => one.key - other.key).map(({ id }) => id);
  }

  /** Whether a majority still runs without one more member. */
  get hasSpare(): boolean {
    return this.ids.length - this.down.size - 1 > this.ids.length / 2;
  }

  async form(): Promise<void> {
    for (const id of this.listed) this.siteOf[id] = 'live';
    await Promise.all(this.listed.map((id) => this.sites.start('live', id, this.settingsOf(id))));
    await this.serves();
    if (this.listed.length > 1) return;
    this.listAllIn('join');
    await this.stop('a');
    await this.start('a');
    await this.serves();
    while (this.ids.length < 3) await this.grow('join');
  }

  /** From their next start, all members have the addresses of all in this option. */
  listAllIn(option: 'peers' | 'join'): void {
    this.listed = this.ids;
    this.withPeers = option === 'peers' ? this.listed : [];
  }

  pick<T>(list: readonly T[]): T {
    return list[Math.floor(this.random() * list.length)]!;
  }

  pause(): Promise<void> {
    return after(this.pick([0, 50, 500, 2_000, 15_000]) * (0.5 + this.random()));
  }

  nodeOf(id: string): Host['node'] {
    return this.sites.members[id]!.node;
  }

  /** Gracefully, or as a crash does. */
  async stop(id: string): Promise<void> {
    this.down.add(id);
    await this.nodeOf(id).stop({ graceful: this.random() < 0.5 });
  }

  async start(id: string): Promise<void> {
    await this.sites.start(this.siteOf[id]!, id, { ...this.settingsOf(id), storage: this.sites.members[id]!.storage });
    this.down.delete(id);
  }

  /** The member's next start is at a new address. */
  relocate(id: string): void {
    this.siteOf[id] = `site${++this.moves}`;
  }

  /** The operator's command for a member that has started at a new address. A registry needs none. */
  async announce(id: string): Promise<void> {
    if (this.registry !== null) return;
    const asked = this.up.find((other) => other !== id)!;
    await this.sites.untilAllWrite([this.sites.members[asked]!], 90_000);
    await this.nodeOf(asked).updateNode(id, this.addressOf(id), port);
  }

  async grow(how: 'join' | 'addNode'): Promise<void> {
    const id = String.fromCharCode('a'.charCodeAt(0) + Object.keys(this.siteOf).length);
    const [asked] = this.up;
    this.siteOf[id] = 'live';
    await this.sites.start('live', id, how === 'join' || this.registry !== null ? this.settingsOf(id) : {});
    if (how === 'addNode' && this.registry === null) await this.nodeOf(asked!).addNode(id, this.addressOf(id), port);
    await this.votes(id);
  }

  /** Starts the stopped member with empty storage. */
  async replace(id: string): Promise<void> {
    const [asked] = this.up;
    this.withPeers = this.withPeers.filter((other) => other !== id);
    const replaced = this.nodeOf(asked!).replaceNode(id, this.addressOf(id), port);
    await Promise.all([replaced, after(1_500).then(() => this.startEmpty(id))]);
    this.down.delete(id);
    await this.votes(id);
  }

  /** The stopped member returns without its disk and with its usual settings, before the operator knows of it. */
  async loseDisk(id: string): Promise<void> {
    const { node } = await this.startEmpty(id);
    await this.pause();
    await node.stop({ graceful: false });
  }

  async remove(id: string): Promise<void> {
    await this.nodeOf(this.up.find((other) => other !== id)!).removeNode(id);
    await this.sites.stop(this.sites.members[id]!);
    delete this.sites.members[id];
  }

  /** Waits until every running member has written, and has the others' current addresses. */
  async serves(): Promise<void> {
    const { sites, up } = this;
    await sites.untilAllWrite(
      up.map((id) => sites.members[id]!),
      90_000,
    );
    await this.untilAll(({ members }) =>
      members.every(({ id, address }) => !up.includes(id) || address === this.addressOf(id)),
    );
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.sites[Symbol.asyncDispose]();
  }

  addressOf(id: string): string {
    return at(this.siteOf[id]!, id).address;
  }

  /** The settings are always up to date, but a running member has those of its start. */
  settingsOf(id: string): Settings {
    if (this.registry !== null) return { registry: this.registry, bootstrapExpect: 3 };
    if (this.withPeers.includes(id)) return { peers: this.listed.map((one) => at(this.siteOf[one]!, one)) };
    return { join: [...new Set([...this.ids, id])].map((one) => `${this.addressOf(one)}:${port}`) };
  }

  private startEmpty(id: string): Promise<Host> {
    return this.sites.start(this.siteOf[id]!, id, this.settingsOf(id));
  }

  private votes(id: string): Promise<void> {
    return this.untilAll(({ voters, oldVoters }) => voters.includes(id) && oldVoters === null);
  }

  private untilAll(check: (configuration) => boolean): Promise<void> {
    const nodes = this.up.map((id) => this.nodeOf(id));
    const holds = () => nodes.every((node) => check(node.configuration().configuration));
    return until(holds, { withinMs: 90_000, step: () => after(100) });
  }
}
