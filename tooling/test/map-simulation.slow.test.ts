import { expect, it } from 'vitest';
import { outputOf } from '../processes/command.mjs';
import { root } from '../scripts/lib/workspace.mjs';

const simulator = ['packages/testing/dist/simulator/cli.js', '--application', 'tooling/simulator/kv.mjs'];

// A failure must replay wherever it is examined.
it('a seed of the map gives the same trace in another process', async () => {
  const [first, second] = await Promise.all(
    [0, 10].map(async (frames) => {
      // A run of many seeds collects no stacks, and a replay does. In this seed, a job fails with an error that has one.
      const args = [`--stack-trace-limit=${frames}`, ...simulator, '--seed', '500003', '--safety', '30000', '--trace'];
      return (await outputOf(process.execPath, args, { cwd: root })).split('\n');
    }),
  );
  // The trace shows the digests of the map, and so any value that differs.
  expect(first.filter((line) => line.includes('"digests"')).length).toBeGreaterThan(10);
  expect(second.find((line, i) => line !== first[i])).toBeUndefined();
  expect(second).toHaveLength(first.length);
}, 120_000);
