import { json } from 'node:stream/consumers';
import { expect } from 'vitest';
import { seededRandom } from '../../../../../tooling/vitest/random.ts';
import { type Line, recordingLogger } from '../../../../../tooling/vitest/recording-logger.ts';
import {
  type MemoryRegistry,
  memoryDiscovery,
  memoryStorage,
  RaftNode,
  type RaftNodeOptions,
  type Storage,
} from '../../../src/index.js';
import { AddressNetwork, port } from './address-network.js';
import { after, clock } from './clock.js';
import { copyOf } from './copy.js';

/** Member `a` of the site `live` is at `a.live`. */
export const at = (site: string, id: string) => ({ id, address: `${id}.${site}`, port });
export const peersAt = (site: string, ids = 'abc') => [...ids].map((id) => at(site, id));

export interface Settings extends Partial<RaftNodeOptions<string, number, null, string[]>> {
  /** Default: that of its id on its site. */
  readonly address?: string;
  readonly advertised?: string;
  readonly registry?: MemoryRegistry;
}

export interface Host {
  readonly id: string;
  readonly site: string;
  readonly node: RaftNode<string, number, null, string[]>;
  readonly storage: Storage;
  readonly settings: Settings;
  readonly lines: Line[];
}

class List {
  items: string[] = [];

  apply({ command }: { command: string }): number {
    return this.items.push(command);
  }

  query(): string[] {
    return [...this.items];
  }

  async *snapshot() {
    yield Buffer.from(JSON.stringify(this.items));
  }

  async restore(bytes: AsyncIterable<Uint8Array>): Promise<void> {
    this.items = (await json(bytes)) as string[];
  }
}

/** A cluster on the site `live`, and processes of its members on other sites, with the default timing. */
export class Sites {
  readonly network = new AddressNetwork();
  /** The processes that are meant to be the cluster. Those of the site `copy` are not. */
  readonly members: Record<string, Host> = {};
  private readonly hosts: Host[] = [];
  private readonly acknowledged: string[] = [];
  private readonly random = seededRandom(1);
  private writes = 0;

  /** `a` is the leader. */
  static async form(ids = 'abc', settings: Settings = { peers: peersAt('live', ids) }): Promise<Sites> {
    const sites = new Sites();
    await Promise.all([...ids].map((id) => sites.start('live', id, settings)));
    await sites.untilAllWrite();
    await sites.members.a!.node.transferLeadership('a');
    await after(1_000);
    return sites;
  }

  async start(site: string, id: string, settings: Settings): Promise<Host> {
    const { address = at(site, id).address, advertised, registry, storage = memoryStorage(), ...options } = settings;
    const lines: Line[] = [];
    const node = new RaftNode<string, number, null, string[]>({
      nodeId: id,
      clock,
      random: this.random,
      logger: recordingLogger(lines),
      stateMachine: new List(),
      storage,
      transport: this.network.transport(address, advertised),
      ...(registry && { discovery: memoryDiscovery({ registry }) }),
      ...options,
    });
    const host = { id, site, node, storage, settings, lines };
    this.hosts.push(host);
    if (site !== 'copy') this.members[id] = host;
    await node.start();
    return host;
  }

  /** Starts a copy of the running member's current data. */
  async copy(id: string, settings: Settings, site = 'copy'): Promise<Host> {
    return this.start(site, id, { ...settings, storage: await copyOf(this.members[id]!.storage) });
  }

  /** Ends processes as a crash does. */
  async stop(...hosts: Host[]): Promise<void> {
    await Promise.all(hosts.map(({ node }) => node.stop({ graceful: false })));
  }

  /** Stops the member if it runs, and starts it on its data. */
  async restart(id: string, changes: Settings = {}, site = this.members[id]!.site): Promise<Host> {
    const host = this.members[id]!;
    await this.stop(host);
    return this.start(site, id, { ...host.settings, storage: host.storage, ...changes });
  }

  async write({ site, node }: Host, timeoutMs = 500): Promise<boolean> {
    const command = `${site} ${++this.writes}`;
    try {
      await node.apply(command, { timeoutMs });
    } catch {
      return false;
    }
    if (site !== 'copy') this.acknowledged.push(command);
    return true;
  }

  /** Returns the milliseconds until each of the processes has written. */
  async untilAllWrite(hosts = Object.values(this.members), withinMs = 20_000): Promise<number> {
    const from = clock.now();
    for (const host of hosts) {
      while (!(await this.write(host))) {
        if (clock.now() - from > withinMs) throw new Error(`no write: ${host.node.why()}`);
        await after(20);
      }
    }
    return clock.now() - from;
  }

  /** Every member writes, has all acknowledged writes, and has none of a copy. */
  async expectUnharmed(): Promise<void> {
    await this.untilAllWrite();
    for (const { node } of Object.values(this.members)) {
      const { value } = await node.read(null);
      expect(value).toEqual(expect.arrayContaining(this.acknowledged));
      expect(value.filter((command) => command.startsWith('copy'))).toEqual([]);
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.stop(...this.hosts);
  }
}
