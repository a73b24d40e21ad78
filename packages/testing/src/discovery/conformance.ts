import type { DiscoveredNode, Discovery } from '@raft/core';
import { nodeTestRunner, type TestRunner } from '../storage/runner.js';
import { type Case, cases } from './cases.js';

const timeoutMs = 60_000;

/** An empty registry, and the means to use it. */
export interface DiscoveryPlace {
  /** Creates an unstarted discovery on this registry, as another process would. */
  create(): Discovery;
  /** Without the capability `register`: adds a node to the registry, or removes it. */
  put?(node: DiscoveredNode): void | Promise<void>;
  remove?(id: string): void | Promise<void>;
}

/** What a registry supports. Tests of unsupported features are left out. */
export interface DiscoveryCapabilities {
  /** Nodes register themselves. False: the registry is maintained externally, like a DNS zone. Default true. */
  readonly register?: boolean;
  /** It keeps `DiscoveredNode.metadata`. Default true. */
  readonly metadata?: boolean;
}

export interface DiscoveryConformance {
  /** Appears in the names of the tests. */
  readonly name: string;
  readonly capabilities?: DiscoveryCapabilities;
  setup(): DiscoveryPlace | Promise<DiscoveryPlace>;
  /** Called after each test, when everything that was created is stopped. */
  teardown?(place: DiscoveryPlace): void | Promise<void>;
}

/**
 * Defines the tests that every `Discovery` passes.
 *
 *     import { describe, it } from 'vitest';
 *
 *     const setup = () => {
 *       const registry = new MemoryRegistry();
 *       return { create: () => memoryDiscovery({ registry }) };
 *     };
 *     discoveryConformance({ name: 'memory', setup }, { describe, it });
 */
export function discoveryConformance(options: DiscoveryConformance, runner: TestRunner = nodeTestRunner): void {
  const { describe, it } = runner;
  describe(`${options.name} conforms to the discovery contract`, () => {
    const { capabilities = {} } = options;
    const suits = ({ needs }: Case): boolean => needs === undefined || capabilities[needs] !== false;
    for (const test of cases.filter(suits)) it(test.name, () => runCase(test, options), timeoutMs);
  });
}

async function runCase(test: Case, { setup, teardown }: DiscoveryConformance): Promise<void> {
  const place = await setup();
  const made: Discovery[] = [];
  const start = async (): Promise<Discovery> => {
    const discovery = place.create();
    made.push(discovery);
    await discovery.start();
    return announcedBy(place, discovery);
  };
  try {
    await test.run(start);
  } finally {
    await close(made).finally(() => teardown?.(place));
  }
}

/** Wraps a discovery that cannot register, so that the test registers the node for it. */
function announcedBy(place: DiscoveryPlace, discovery: Discovery): Discovery {
  const { put, remove } = place;
  if (put === undefined || remove === undefined) return discovery;
  let self: string | undefined;
  return {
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

/** Stops all of them, even if one fails. */
async function close(made: readonly Discovery[]): Promise<void> {
  const stopped = await Promise.allSettled(made.map((discovery) => discovery.stop()));
  for (const one of stopped) if (one.status === 'rejected') throw one.reason;
}
