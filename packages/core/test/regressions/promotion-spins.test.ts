import { expect, it } from 'vitest';
import { Autopilot } from '../../src/node/membership/autopilot.js';
import { contextWith } from '../node/support/context.js';

/**
 * Found by the simulator: a leader that could not yet promote a learner retried in every event-loop iteration, and each
 * retry scheduled the next.
 */
it('a rejected promotion is retried at the next poll, and not before', () => {
  const member = (id: string) => ({ id, address: id, port: 1, incarnation: '', promote: id === 'd' });
  let attempts = 0;
  const replica = {
    leadership: { progress: new Map([['d', { match: 10, lastContact: 0 }]]), incarnationOf: () => undefined },
    configuration: { members: [member('a'), member('d')], voters: ['a'], oldVoters: null, learners: ['d'] },
    log: { configurationIndex: 5 },
    changeMembership: () => {
      attempts++;
      return { accepted: false, reason: 'losesQuorum' };
    },
  };
  const autopilot = new Autopilot(
    contextWith({
      replica,
      driver: { time: () => ({ now: 0, wall: 0 }), input: (change: () => void) => change() },
      options: { stabilizationTimeMs: 0 },
      logTimes: { at: () => 10 },
    }),
  );
  for (let look = 1; look <= 3; look++) {
    autopilot.poll(0);
    expect(attempts).toBe(look);
  }
});
