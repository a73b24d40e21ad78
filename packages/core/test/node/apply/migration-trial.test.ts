import { expect, it, vi } from 'vitest';
import { MigrationTrial } from '../../../src/node/apply/migration-trial.js';

it('a passed trial of a minute counts while the other members run theirs, but not an hour later', () => {
  let now = 0;
  const tryMigration = vi.fn(() => {
    now += 60_000;
  });
  const trial = new MigrationTrial({
    clock: { now: () => now },
    applied: { current: 1 },
    replica: { term: 1, log: { lastIndex: 1 }, leadership: { clusterTime: () => now } },
    options: { hooks: { tryMigration } },
  });
  const trialsAt = (minutes) => {
    now = minutes * 60_000;
    trial.passes('', 1, 2, { now, wall: now });
    return tryMigration.mock.calls.length;
  };
  expect([0, 10, 60].map(trialsAt)).toEqual([1, 1, 2]);
});
