import { randomUUID } from 'node:crypto';
import { type Config, createNode, type DiscoveryConfig } from '@raft/config';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { type Service, startService, whyNoService } from '../../../tooling/services/index.mjs';
import { Sum } from '../../../tooling/vitest/sum.ts';
import type { SumNode } from './support/cluster.js';
import { besideOthers } from './support/environment.js';
import { registryWith } from './support/registries.js';

/** Starts a server for one describe block; undefined if it is unavailable. */
function service(type: 'consul' | 'etcd'): () => Service | undefined {
  let server: Service | undefined;
  beforeAll(async () => {
    if ((await whyNoService(type)) === undefined) server = await startService(type);
  }, 120_000);
  afterAll(() => server?.stop(), 120_000);
  return () => server;
}

describe.each(['consul', 'etcd'] as const)('discovery.type: %s', (type) => {
  const server = service(type);

  it('nodes discover each other and bootstrap one cluster', async ({ skip }) => {
    const { url } = server() ?? skip();
    const service_name = randomUUID();
    const started = async (node_id: string): Promise<SumNode> => {
      const config: Config = {
        node_id,
        bind_addr: '127.0.0.1',
        bind_port: 0,
        bootstrap_expect: 3,
        raft: { heartbeat_interval: 50, election_timeout_min: 300, election_timeout_max: 600 },
        transport: { type: 'tcp' },
        storage: { type: 'memory' },
        discovery: { type, endpoints: [url], service_name },
      };
      const node = await createNode(config, { env: besideOthers, stateMachine: new Sum() });
      onTestFinished(() => node.stop({ graceful: false }));
      await node.start();
      return node;
    };
    const nodes = await Promise.all(['a', 'b', 'c'].map(started));
    const results = await Promise.all(nodes.map((node) => node.session().apply(1)));
    expect(results.map(({ value }) => value).sort()).toEqual([1, 2, 3]);
  }, 120_000);
});

describe('discovery.type: etcd', () => {
  const server = service('etcd');
  const self = { id: 'a', address: '127.0.0.1', port: 7_000 };

  it('nodes of another namespace are not found', async ({ skip }) => {
    const { url } = server() ?? skip();
    const within = (namespace: string) => registryWith({ type: 'etcd', endpoints: [url], namespace });
    const [one, same, other] = await Promise.all([within('one'), within('one'), within('other')]);
    await Promise.all([one, same, other].map((registry) => registry.start()));
    await one.register(self);
    expect(await same.getNodes()).toEqual([self]);
    expect(await other.getNodes()).toEqual([]);
  });

  it('a user has to be known to the server', async ({ skip }) => {
    const { url } = server() ?? skip();
    const keys: DiscoveryConfig = { type: 'etcd', endpoints: [url], username: 'nobody', password: 'hunter2' };
    const registry = await registryWith(keys, { enable_retry: false });
    await expect(registry.start()).rejects.toThrow(/authentication is not enabled/);
  });
});
