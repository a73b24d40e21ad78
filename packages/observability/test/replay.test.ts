import { CommandRejected, MemoryNetwork, memoryStorage, memoryTransport, RaftNode } from '@raft/core';
import { expect, it, onTestFinished } from 'vitest';
import { clock } from '../../../tooling/vitest/virtual-clock.ts';
import { instrument } from '../src/index.js';

const stateMachine = {
  apply({ command }) {
    if (command === 'bad') throw new CommandRejected('no');
  },
  query: () => null,
  async *snapshot() {},
  async restore() {},
};

it('the commands that a node replays are not counted again', async () => {
  const peers = [{ id: 'a', address: 'memory', port: 1 }];
  const options = { nodeId: 'a', peers, clock, storage: memoryStorage() };
  const make = () =>
    new RaftNode({
      ...options,
      stateMachine: { ...stateMachine },
      transport: memoryTransport({ network: new MemoryNetwork(), port: 1 }),
    });
  const before = make();
  await before.start();
  for (const command of ['good', 'bad', 'good', 'good']) await before.apply(command).catch(() => {});
  await before.stop({ graceful: false });
  const node = make();
  onTestFinished(() => node.stop());
  const { metrics } = instrument(node, { goNames: true });
  await node.start();
  await node.apply('good');
  const { body } = await metrics();
  const sample = (name: string) => Number(new RegExp(`^raft_${name}\\{.*\\} (\\S+)$`, 'm').exec(body)?.[1]);
  expect(['operations_total', 'operations_failed_total', 'operations_failed'].map(sample)).toEqual([1, 0, 0]);
  // The new leader's first entry, and the command.
  expect(sample('apply_duration_seconds_count')).toBeLessThanOrEqual(2);
});
