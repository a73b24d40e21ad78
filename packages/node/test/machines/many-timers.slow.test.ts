import { defineStateMachine } from '@raft/state-machine';
import { expect, it } from 'vitest';
import { createTestCluster } from '../../src/testing/cluster.ts';

it('advance runs 120,000 timers of one time, in the order of their making', async () => {
  const crowd = defineStateMachine({
    initial: { next: 0 },
    commands: {
      plan(_state, count, _entry, tx) {
        for (let i = 0; i < count; i++) tx.after(1_000, 'count', i);
      },
      count(state, i) {
        if (i === state.next) state.next++;
      },
    },
    queries: { next: ({ next }) => next },
  });
  await using cluster = await createTestCluster({ machines: { crowd } });
  await cluster.machines.crowd.apply('plan', 120_000);
  await cluster.advance(1_000);
  expect((await cluster.machines.crowd.read('next')).value).toBe(120_000);
}, 120_000);
