import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { type Config, type CreateNodeOptions, createNode } from '@raft/config';
import { MemoryNetwork, type RaftNode } from '@raft/core';
import { expect, it, onTestFinished } from 'vitest';
import { type Line, recordingLogger } from '../../../tooling/vitest/recording-logger.ts';
import { type Addend, Sum } from '../../../tooling/vitest/sum.ts';
import { besideOthers } from './support/environment.js';
import { fileWith, temporaryDirectory } from './support/files.js';

type SumNode = RaftNode<Addend, number, null, number>;
type SumOptions = Partial<CreateNodeOptions<Addend, number, null, number>>;

async function started(source: string | Config, options: SumOptions = {}): Promise<SumNode> {
  const node = await createNode(source, { env: besideOthers, stateMachine: new Sum(), ...options });
  onTestFinished(() => node.stop());
  await node.start();
  return node;
}

it('a node runs as configured, and keeps its data across a restart', async () => {
  const directory = join(temporaryDirectory(), 'data');
  const file = fileWith(`
    consensus:
      node_id: a
      bind_addr: 127.0.0.1
      bind_port: 0
      peers: [{ id: a, address: 127.0.0.1, port: 7000 }]
      raft: { heartbeat_interval: 20ms, election_timeout_min: 100ms, election_timeout_max: 200ms }
      transport: { type: tcp }
      storage: { path: "\${DATA}" }
  `);
  const env = { ...besideOthers, DATA: directory };
  const first = await started(file, { env });
  expect((await first.apply(5)).value).toBe(5);
  await first.stop();
  expect(existsSync(join(directory, 'raft.db'))).toBe(true);
  const second = await started(file, { env });
  expect((await second.apply(2)).value).toBe(7);
}, 60_000);

it('nodes of one process form a cluster over a network that they share', async () => {
  const network = new MemoryNetwork();
  const peers = ['a', 'b', 'c'].map((id, index) => ({ id, address: 'memory', port: index + 1 }));
  const configs = peers.map(
    ({ id: node_id, port }): Config => ({
      node_id,
      bind_addr: 'memory',
      bind_port: port,
      peers,
      transport: { type: 'memory' },
      storage: { type: 'memory' },
    }),
  );
  const nodes = await Promise.all(configs.map((config) => started(config, { network })));
  const results = await Promise.all(nodes.map((node) => node.session().apply(1)));
  expect(results.map(({ value }) => value).sort()).toEqual([1, 2, 3]);
}, 60_000);

it.each<Omit<Config, 'node_id'>>([
  { raft: { max_append_bytes: 4 * 1_024 * 1_024 - 1_024 } },
  { security: { cluster_secret: 'short' } },
  { advanced: { max_memory_usage: '64MiB' } },
])('a valid configuration is accepted by every part of a node: %j', async (settings) => {
  const config: Config = {
    node_id: 'a',
    bind_addr: '127.0.0.1',
    transport: { type: 'tcp' },
    storage: { type: 'memory' },
    ...settings,
  };
  const node = await createNode(config, { env: besideOthers, stateMachine: new Sum() });
  expect(node.state).toBe('created');
});

it('configuration warnings are logged', async () => {
  const lines: Line[] = [];
  const config: Config = { node_id: 'a', transport: { type: 'memory' }, storage: { type: 'memory' } };
  await createNode(config, { env: besideOthers, stateMachine: new Sum(), logger: recordingLogger(lines) });
  const message = expect.stringContaining('storage.type is memory, but should not be');
  expect(lines).toEqual([{ level: 'warn', fields: { key: 'storage.type' }, message }]);
});

it('observability.logging.level drops the lines below it', async () => {
  const lines: Line[] = [];
  const config: Config = { node_id: 'a', transport: { type: 'memory' }, storage: { type: 'memory' } };
  const quiet: Config = { ...config, observability: { logging: { level: 'error' } } };
  await started(quiet, { logger: recordingLogger(lines) });
  expect(lines).toEqual([]);
  await started(config, { logger: recordingLogger(lines) });
  expect(lines.map(({ level }) => level)).toContain('info');
});
