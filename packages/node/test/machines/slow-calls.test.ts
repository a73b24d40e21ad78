import { defineStateMachine } from '@raft/state-machine';
import { expect, it, vi } from 'vitest';
import { newFolder } from '../../../../tooling/vitest/folders.ts';
import { joinCluster } from '../../src/index.ts';

const block = () => void Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 110);

it('a slow command or query is logged with its state machine, type and size, and without its payload', async () => {
  const shop = defineStateMachine({ initial: {}, commands: { reprice: block }, queries: { revenue: block } });
  const warn = vi.fn();
  const logger = { trace() {}, debug() {}, info() {}, warn, error() {}, child: () => logger };
  await using member = await joinCluster({ dir: newFolder(), thread: false, machines: { shop }, logger });
  await member.machines.shop.apply('reprice', 'confidential');
  await member.machines.shop.read('revenue', 'confidential');
  for (const call of [
    { kind: 'command', type: 'reprice' },
    { kind: 'query', type: 'revenue' },
  ]) {
    const fields = expect.objectContaining({ ...call, machine: 'shop', bytes: expect.any(Number) });
    expect(warn).toHaveBeenCalledWith(fields, 'a call of the state machine was slow');
  }
  expect(JSON.stringify(warn.mock.calls)).not.toContain('confidential');
});
