import { expect, it } from 'vitest';
import { type Line, recordingLogger } from '../../../../../tooling/vitest/recording-logger.ts';
import { TestCluster } from '../support/cluster.js';
import { Counter } from '../support/counter.js';

it.each([
  ['a promise', 1, true, async () => 1],
  ['a promise', 1, false, async () => 1],
  ['an object', 1, true, () => ({ sum: 1 })],
  ['a number', 0, true, () => 1],
])('a digest that returns %s causes %i warnings (checkReplay: %s)', async (_, count, checkReplay, digest) => {
  const lines: Line[] = [];
  const stateMachine = Object.assign(new Counter(), { digest: digest as () => number });
  await using cluster = await TestCluster.start(['a'], { stateMachine, checkReplay, logger: recordingLogger(lines) });
  await cluster.node('a').applyMany(Array(300).fill({ add: 1 }));
  expect(lines.filter(({ message }) => message.includes('Make it synchronous'))).toHaveLength(count);
});
