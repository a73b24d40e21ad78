import { memoryStorage } from '@raft/core';
import { storageConformance } from '@raft/testing/storage';
import { expect, it, vi } from 'vitest';
import { collectWarnings } from '../../../tooling/vitest/option-warnings.ts';
import { collect } from './audit/collect.js';
import { serverSubject } from './audit/server-store.js';

function compareTwoPlaces(subject): Promise<void> {
  return collect((runner) => storageConformance(subject, runner)).tests.get('two places share no keys')();
}

it.each([
  ['returns it each time', () => () => 'the database'],
  ['describes it anew each time', () => () => ({ url: 'the database' })],
  ['fails while it is in use', () => vi.fn().mockReturnValueOnce({}).mockRejectedValue(new Error('port in use'))],
])('a sound store with only one place passes with a warning if its setup %s', async (_, makeSetup) => {
  const warnings = collectWarnings();
  const { setup, storage, teardown } = serverSubject();
  const server = await setup();
  await compareTwoPlaces({ name: 'one place', setup: makeSetup(), storage: () => storage(server), teardown });
  expect(warnings).toEqual([expect.stringContaining('is not covered')]);
});

it('each setup gets its teardown, also if it returns the same place', async () => {
  collectWarnings();
  const store = memoryStorage();
  const teardown = vi.fn();
  await compareTwoPlaces({ name: 'one place', setup: () => 'the database', storage: () => store, teardown });
  expect(teardown).toHaveBeenCalledTimes(2);
});

it('a store fails if places with different names share their lock and their keys', async () => {
  const names = ['one', 'other'];
  const store = memoryStorage();
  const subject = { name: 'shared', setup: () => names.shift(), storage: () => store, teardown() {} };
  await expect(compareTwoPlaces(subject)).rejects.toThrow('a key of another place');
});
