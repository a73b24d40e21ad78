import { MemoryRegistry, type Storage } from '../../../src/index.js';
import { port } from './address-network.js';
import { after } from './clock.js';
import { copyOf } from './copy.js';
import type { RandomSites } from './random-sites.js';
import { at, type Host, type Settings } from './sites.js';

const kinds = ['unchanged', 'own entry corrected', 'no list', 'own peers', 'own join', 'own registry'] as const;

/** Copies of a cluster's members, which are given writes. None runs at a member's address, or in the members' registry. */
export class RandomCopies {
  private running: Host[] = [];
  private generation = 0;
  private hasEnded = false;

  constructor(private readonly cluster: RandomSites) {}

  /** Starts, restarts or stops copies, and returns what it has done. */
  async step(): Promise<string> {
    const { cluster, running } = this;
    const action = running.length === 0 ? 'start' : cluster.pick(['keep', 'keep', 'restart', 'start']);
    if (action === 'keep') return '(copies run on)';
    await cluster.sites.stop(...running);
    this.running = [];
    if (action === 'start') return this.startNew();
    for (const { id, settings } of running) await this.start(id, settings);
    return '(copies restart)';
  }

  [Symbol.dispose](): void {
    this.hasEnded = true;
  }

  private async startNew(): Promise<string> {
    const { cluster } = this;
    const [first, ...others] = cluster.up;
    const share = cluster.pick([0, 0, 0.5, 1]);
    const ids = [first!, ...[...others, ...cluster.down].filter(() => cluster.random() < share)];
    const kind = cluster.pick(kinds);
    const site = `copy${++this.generation}`;
    const registry = new MemoryRegistry();
    const isStopped = cluster.random() < 0.5;
    if (isStopped) await cluster.stop(first!);
    for (const id of ids) {
      const settings = kind === 'own registry' ? { registry } : this.settingsOf(id, kind, site);
      await this.start(id, { address: at(site, id).address, ...settings, storage: await this.dataOf(id) });
    }
    await cluster.pause();
    if (isStopped) await after(5_000).then(() => cluster.start(first!));
    await cluster.serves();
    return `(copies of ${ids.join('')}, ${kind}${isStopped ? `, while ${first} is stopped` : ''})`;
  }

  private settingsOf(id: string, kind: (typeof kinds)[number], site: string): Settings {
    const { cluster } = this;
    const own = cluster.ids.map((one) => at(site, one));
    const { peers = [], join = [] } = cluster.settingsOf(id);
    if (kind === 'own peers') return { peers: own };
    if (kind === 'own join') return { join: own.map(({ address }) => `${address}:${port}`) };
    if (kind === 'no list') return {};
    if (kind === 'unchanged') return { peers, join, advertised: cluster.addressOf(id) };
    return {
      peers: peers.map((peer) => (peer.id === id ? at(site, id) : peer)),
      join: [join].flat().map((text) => text.replace(cluster.addressOf(id), at(site, id).address)),
    };
  }

  private async dataOf(id: string): Promise<Storage> {
    const { storage } = this.cluster.sites.members[id]!;
    if (!this.cluster.down.has(id)) return copyOf(storage);
    await storage.open();
    return copyOf(storage).finally(() => storage.close());
  }

  private async start(id: string, settings: Settings): Promise<void> {
    const copy = await this.cluster.sites.start('copy', id, settings);
    this.running.push(copy);
    void this.keepWriting(copy);
  }

  private async keepWriting(copy: Host): Promise<void> {
    while (!this.hasEnded && this.running.includes(copy)) {
      await Promise.all([this.cluster.sites.write(copy, 2_000), after(2_000)]);
    }
  }
}
