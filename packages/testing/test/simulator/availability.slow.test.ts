import * as engine from '@raft/core';
import { expect, it } from 'vitest';
import { changes } from '../../src/simulator/availability/changes.js';
import { runAvailability } from '../../src/simulator/availability/run-availability.js';

const seeds = Array.from({ length: Number(process.env.RAFT_AVAILABILITY_SEEDS ?? 2) }, (_, i) => i + 1);

it.each(seeds)(
  'writes go on during every change of the membership and of leadership, in seed %i',
  { timeout: 120_000 },
  async (seed) => {
    const { violation, gapsMs, acknowledged } = await runAvailability(seed, { engine });
    expect(violation).toBeNull();
    expect(Object.keys(gapsMs).sort()).toEqual(Object.keys(changes).sort());
    expect(acknowledged).toBeGreaterThan(1_000);
  },
);

it('detects a leader that leaves without transferring leadership', { timeout: 120_000 }, async () => {
  const RaftNode = new Proxy(engine.RaftNode, {
    construct: (Node, [options]) => new Node({ ...options, stepDownOnRemove: false }),
  });
  const { violation } = await runAvailability(2, { engine: { ...engine, RaftNode } });
  expect(violation?.invariant).toBe('available');
});
