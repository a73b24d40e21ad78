import assert from 'node:assert/strict';
import type { DiscoveredNode, Discovery } from '@raft/core';
import { during } from '../kit/outage.js';
import { defaultPatienceMs, mustSettle } from '../kit/waiting.js';
import type { DiscoveryConformance, DiscoveryPlace } from './options.js';
import { TestWatch } from './test-watch.js';

/** The registry of one test, and its discoveries. */
export class TestRegistry {
  readonly patienceMs: number;
  private readonly made: Discovery[] = [];

  constructor(
    private readonly place: DiscoveryPlace,
    readonly options: DiscoveryConformance,
  ) {
    this.patienceMs = options.patienceMs ?? defaultPatienceMs;
  }

  /** A discovery that was not started. */
  create(): Discovery {
    const discovery = this.place.create();
    this.made.push(discovery);
    return announcedBy(this.place, discovery);
  }

  async start(): Promise<Discovery> {
    const discovery = this.create();
    await discovery.start();
    return discovery;
  }

  /** A new discovery that has registered the node. */
  async add(node: DiscoveredNode): Promise<Discovery> {
    const discovery = await this.start();
    await discovery.register(node);
    return discovery;
  }

  /** Lists the node, without a discovery if the registry is maintained externally. Returns the function that removes it. */
  async list(node: DiscoveredNode): Promise<() => unknown> {
    if (this.place.put !== undefined) {
      await this.place.put(node);
      return () => this.place.remove?.(node.id);
    }
    const discovery = await this.add(node);
    return () => discovery.stop();
  }

  watch(discovery: Discovery, signal?: AbortSignal): TestWatch {
    return new TestWatch(discovery.watch(signal && { signal }), this.patienceMs);
  }

  duringOutage<T>(work: () => Promise<T>): Promise<T> {
    return during(
      () => this.options.outage?.(this.place) ?? assert.fail('outage must return the function that ends it'),
      work,
    );
  }

  /** Stops every discovery, even if one fails. */
  async close(): Promise<void> {
    const stops = this.made.map((discovery) => Promise.allSettled([discovery.stop()]));
    // Each gets its own time, because a registry may serve one after another.
    for (const stop of stops) await mustSettle(this.patienceMs, stop, 'stop must resolve, also while a watch is open');
    for (const [one] of await Promise.all(stops)) if (one.status === 'rejected') throw one.reason;
  }
}

/** Wraps a discovery that cannot register, so that the test registers the node for it. */
function announcedBy(place: DiscoveryPlace, discovery: Discovery): Discovery {
  const { put, remove } = place;
  if (put === undefined || remove === undefined) return discovery;
  let self: string | undefined;
  return {
    ...(discovery.bootstrapRecord && { bootstrapRecord: discovery.bootstrapRecord }),
    ...(discovery.describe && { describe: discovery.describe.bind(discovery) }),
    start: () => discovery.start(),
    stop: () => discovery.stop(),
    getNodes: () => discovery.getNodes(),
    watch: (options) => discovery.watch(options),
    async register(node) {
      await discovery.register(node);
      self = node.id;
      await put.call(place, node);
    },
    async unregister() {
      if (self !== undefined) await remove.call(place, self);
      self = undefined;
      await discovery.unregister();
    },
  };
}
