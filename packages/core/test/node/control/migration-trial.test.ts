import { expect, it, vi } from 'vitest';
import { MigrationTrial } from '../../../src/node/control/migration-trial.js';

it.each([1, 60_000])(
  'a successful migration trial of %i ms stays valid while the other members run theirs, and then expires',
  (ms) => {
    let now = 0;
    const tryMigration = vi.fn(() => {
      now += ms;
    });
    const trial = new MigrationTrial({
      clock: { now: () => now },
      applied: { current: 1 },
      peerRpc: { on() {} },
      replica: { term: 1, others: () => [], log: { lastIndex: 1 }, leadership: { clusterTime: () => now } },
      options: { stateMachine: {}, hooks: { tryMigration } },
    });
    const trialsAt = (lengths) => {
      now = lengths * ms;
      trial.passes({ part: '', previousVersion: 1, version: 2 }, { now, wall: now });
      return tryMigration.mock.calls.length;
    };
    expect([0, 10, 60].map(trialsAt)).toEqual([1, 1, 2]);
  },
);
