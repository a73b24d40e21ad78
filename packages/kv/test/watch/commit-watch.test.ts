import { systemClock } from '@raft/core';
import { expect, it } from 'vitest';
import { Contention } from '../../src/client/transact/contention.js';

// Otherwise, after one commit on a hot key, a job that always loses would seem to wait in a line that moves.
it('sees only the commits on its keys that follow its start', () => {
  const contention = new Contention(systemClock);
  const early = contention.watchCommits(['hot']);
  contention.tellWatches(['hot']);
  const late = contention.watchCommits(['hot']);
  contention.tellWatches(['other']);
  expect([early.hasSeenCommit(), late.hasSeenCommit()]).toEqual([true, false]);
  contention.tellWatches(['hot']);
  expect(late.hasSeenCommit()).toBe(true);
});
