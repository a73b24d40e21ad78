import { expect, it, vi } from 'vitest';
import { Autopilot } from '../../src/node/membership/autopilot.js';
import { contextWith } from '../node/support/context.js';

/**
 * Found by the simulator: a leader that could not yet promote a learner retried in every event-loop iteration, and each
 * retry scheduled the next.
 */
it('a rejected promotion is retried at the next poll, and not before', async () => {
  const member = (id: string) => ({ id, address: id, port: 1, incarnation: '', promote: id === 'd' });
  const attempt = vi.fn(async () => false);
  const replica = {
    leadership: { progress: new Map([['d', { match: 10, lastContact: 0 }]]), incarnationOf: () => undefined },
    configuration: { members: [member('a'), member('d')], voters: ['a'], oldVoters: null, learners: ['d'] },
    log: { configurationIndex: 5 },
  };
  const autopilot = new Autopilot(
    contextWith({
      replica,
      automaticChanges: { attempt },
      options: { stabilizationTimeMs: 0 },
      logTimes: { at: () => 10 },
    }),
  );
  for (let look = 1; look <= 3; look++) {
    autopilot.poll(0);
    await new Promise(setImmediate);
    expect(attempt).toHaveBeenCalledTimes(look);
  }
});
