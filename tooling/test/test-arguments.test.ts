import { expect, it } from 'vitest';
import { withProjects } from '../scripts/lib/test-arguments.mjs';

it.each([['--filter @raft/kv'], ['--filter=kv'], ['-F ./packages/kv']])('%s selects the tests of a package', (flag) => {
  expect(withProjects([...flag.split(' '), 'queue'])).toEqual(['--project', '@raft/kv', 'queue']);
});

it.each([[['--filter', 'kw']], [['--filter']]])('%j is rejected with the names to choose from', (args) => {
  expect(() => withProjects(args)).toThrow(/These have tests: .*@raft\/kv/);
});
