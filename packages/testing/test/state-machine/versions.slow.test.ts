import { json } from 'node:stream/consumers';
import { CommandRejected } from '@raft/core';
import { expect, it } from 'vitest';
import { rounds } from '../../../../tooling/vitest/rounds.ts';
import { simulate } from '../../src/state-machine/index.js';

/** `stepOf` says what `add` adds at a cluster version. */
function counter(version, stepOf) {
  let state = { total: 0 };
  return {
    version,
    ...(version > 1 && {
      versionOf: (command) => (command === 'double' ? 2 : 1),
      onVersionChange: () => void state.total++,
      nextWakeTime: () => state.resetAt,
      onWake() {
        state = { total: 0 };
      },
    }),
    apply(entry) {
      if (entry.command === 'add') state.total += stepOf(entry.version);
      else if (version === 1) throw new CommandRejected('unknown');
      else state = { total: 2 * state.total, resetAt: state.resetAt ?? entry.clusterTime + 1_000 };
      return state.total;
    },
    query: () => state.total,
    async *snapshot() {
      yield Buffer.from(JSON.stringify(state));
    },
    async restore(stream) {
      state = await json(stream);
    },
  };
}

const workload = { command: (random) => (random() < 0.8 ? 'add' : 'double'), queries: [null] };
const deploy = (stepOf) =>
  simulate({
    previous: () => counter(1, () => 1),
    stateMachine: () => counter(2, stepOf),
    workload,
    seeds: rounds(4),
    durationMs: rounds(60_000),
  });

it('passes a deploy whose new behaviour starts with the version', async () => {
  expect((await deploy((version) => (version > 1 ? 10 : 1))).failures).toEqual([]);
});

it('finds a deploy that changes an existing command at once', async () => {
  expect((await deploy(() => 10)).failures.map(({ invariant }) => invariant)).toContain('state machine safety');
});

it('finds a restore that does nothing in every run', async () => {
  const stateMachine = () => ({ ...counter(1, () => 1), restore() {} });
  const { failures } = await simulate({ stateMachine, workload, seeds: 4, durationMs: 5_000 });
  expect(failures).toHaveLength(4);
});
