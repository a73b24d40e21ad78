import { type ConfiguredNode, createNode } from '@raft/config';
import { memoryStorage, type Storage } from '@raft/core';
import { expect, it, vi } from 'vitest';
import { type Line, recordingLogger } from '../../../tooling/vitest/recording-logger.ts';
import { scribbleOn } from '../../../tooling/vitest/scribble.ts';
import { type Addend, Sum } from '../../../tooling/vitest/sum.ts';
import { listener } from './support/admin.js';

/** A lone member with the admin API. */
function create(
  port: number,
  lines: Line[] = [],
  storage: Storage = memoryStorage(),
): Promise<ConfiguredNode<Addend, number, null, number>> {
  const config = {
    node_id: 'a',
    bind_addr: '127.0.0.1',
    peers: [{ id: 'a', address: '127.0.0.1', port: 1 }],
    transport: { type: 'memory' },
    storage: { type: 'memory' },
    admin_api: { enabled: true, bind_port: port },
    observability: { metrics: { enabled: false } },
  } as const;
  return createNode(config, { env: {}, stateMachine: new Sum(), storage, logger: recordingLogger(lines) });
}

async function expectClosedPorts(lines: readonly Line[]): Promise<void> {
  for (const { fields } of lines.filter(({ message }) => message === 'serving administrators')) {
    await expect(fetch(String(fields.url))).rejects.toThrow();
  }
}

it('a node whose admin port is in use has failed', async () => {
  await using other = await listener();
  await using node = await create(other.port);
  await expect(node.start()).rejects.toMatchObject({ code: 'RAFT_TRANSPORT_UNAVAILABLE' });
  expect(node.state).toBe('failed');
  await expect(node.closed).rejects.toBe(node.failure);
});

it.each([0, 1, 2, 4, 8, 16])('a stop %i microtasks into the start leaves no port open', async (steps) => {
  const lines: Line[] = [];
  const node = await create(0, lines);
  const started = node.start().catch((error: unknown) => error);
  for (let step = 0; step < steps; step++) await null;
  await node.stop();
  await expectClosedPorts(lines);
  expect(await started).toMatchObject({ code: 'RAFT_STOPPED' });
  await node.closed;
});

it('a storage that fails to close rejects the stop, and the admin port is closed', async () => {
  const lines: Line[] = [];
  const storage = memoryStorage();
  vi.spyOn(storage, 'close').mockRejectedValue(new Error('no disk'));
  const node = await create(0, lines, storage);
  await node.start();
  await expect(node.stop()).rejects.toThrow('no disk');
  await expectClosedPorts(lines);
});

it('changing node.config does not change the configuration in effect', async () => {
  await using node = await create(0);
  const before = JSON.stringify(node.config);
  scribbleOn(node.config);
  expect(JSON.stringify(node.config)).toBe(before);
});
