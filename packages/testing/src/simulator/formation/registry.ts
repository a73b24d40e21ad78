import type { DiscoveredNode, Discovery, DiscoveryChange } from '@raft/core';
import type { Rng } from '../engine/random.js';
import type { Host, World } from '../model.js';
import type { SimulatedProcess } from '../run.js';

/** The worst-case TTL of a registration and propagation delay, in milliseconds. */
const longestTtlMs = 15_000;
const longestNewsMs = 5_000;

interface Entry {
  readonly node: DiscoveredNode;
  readonly run: SimulatedProcess;
}

/**
 * An unreliable discovery registry. Nodes see changes at different times, registrations vanish and return for one node
 * or for all, and those of dead processes linger.
 */
export class Registry {
  private readonly entries = new Map<string, Entry>();
  private readonly views = new Map<SimulatedProcess, View>();
  private readonly rng: Rng;
  private isCalm = false;

  constructor(private readonly world: World) {
    this.rng = world.rng.stream('registry');
  }

  /** Starts losing and hiding registrations. */
  disturb(): void {
    const meanMs = this.rng.scaled(100, 5_000);
    const again = (): void => {
      if (this.isCalm) return;
      const { rng, world } = this;
      const { id } = rng.pick(world.hosts);
      const forMs = rng.scaled(50, 10_000);
      const all = [...this.views.values()];
      const blind = rng.chance(0.3) ? all : all.filter(() => rng.chance(0.3));
      world.trace.line('', () => `${blind.map((view) => view.host.id).join() || 'nobody'} loses sight of ${id}`);
      for (const view of blind) view.hide(id, true);
      world.schedule(forMs, () => {
        for (const view of blind) view.hide(id, false);
      });
      world.schedule(rng.exponential(meanMs), again);
    };
    again();
  }

  /** Ends the faults: every view converges to the true state. */
  calm(): void {
    this.isCalm = true;
    for (const view of this.views.values()) view.showAll();
  }

  discovery(host: Host, run: SimulatedProcess): Discovery {
    const view = new View(host, run, (id) => this.entries.get(id)?.node);
    return {
      start: () => this.answer(host, run),
      stop: async () => view.end(),
      register: async (node) => {
        await this.answer(host, run);
        this.entries.set(node.id, { node, run });
        this.views.set(run, view);
        for (const id of this.entries.keys()) view.look(id, this.newsMs());
        this.changed(node.id);
        this.expire(node.id, run);
      },
      unregister: async () => this.remove(host.id, run),
      getNodes: async () => view.nodes,
      watch: () => view.changes(),
    };
  }

  /** The registry is sometimes unavailable. */
  private answer(host: Host, run: SimulatedProcess): Promise<void> {
    const isAway = !this.isCalm && this.rng.chance(0.2);
    return new Promise((resolve, reject) => {
      const settle = (): void => (isAway ? reject(new Error('the registry is away')) : resolve());
      host.post(run, this.rng.scaled(1, 200), settle);
    });
  }

  /** A dead process no longer renews its registration. */
  private expire(id: string, run: SimulatedProcess): void {
    this.world.schedule(this.rng.scaled(1_000, longestTtlMs), () => {
      if (run.dead) this.remove(id, run);
      else if (this.entries.get(id)?.run === run) this.expire(id, run);
    });
  }

  private remove(id: string, run: SimulatedProcess): void {
    this.views.delete(run);
    if (this.entries.get(id)?.run !== run) return;
    this.entries.delete(id);
    this.changed(id);
  }

  private changed(id: string): void {
    for (const view of this.views.values()) view.look(id, this.newsMs());
  }

  private newsMs(): number {
    return this.rng.scaled(1, this.isCalm ? 100 : longestNewsMs);
  }
}

/** What one run of a node sees of the registry. */
class View {
  private readonly shown = new Map<string, DiscoveredNode>();
  private readonly hidden = new Set<string>();
  private readonly news: DiscoveryChange[] = [];
  private ended = false;
  private wake = (): void => {};

  constructor(
    readonly host: Host,
    private readonly run: SimulatedProcess,
    private readonly find: (id: string) => DiscoveredNode | undefined,
  ) {}

  get nodes(): DiscoveredNode[] {
    return [...this.shown.values()];
  }

  /** Updates this view of a registration after `afterMs`. */
  look(id: string, afterMs: number): void {
    if (id !== this.host.id) this.host.post(this.run, afterMs, () => this.compare(id));
  }

  hide(id: string, isHidden: boolean): void {
    if (isHidden) this.hidden.add(id);
    else this.hidden.delete(id);
    this.look(id, 0);
  }

  showAll(): void {
    for (const id of [...this.hidden]) this.hide(id, false);
  }

  end(): void {
    this.ended = true;
    this.wake();
  }

  async *changes(): AsyncGenerator<DiscoveryChange> {
    while (!this.ended) {
      const change = this.news.shift();
      if (change !== undefined) yield change;
      else await new Promise<void>((resolve) => (this.wake = resolve));
    }
  }

  private compare(id: string): void {
    const before = this.shown.get(id);
    const node = this.hidden.has(id) ? undefined : this.find(id);
    if (node === before) return;
    if (node !== undefined) this.shown.set(id, node);
    else this.shown.delete(id);
    if (node === undefined) this.news.push({ type: 'removed', node: before! });
    else this.news.push({ type: before === undefined ? 'added' : 'updated', node });
    this.wake();
  }
}
