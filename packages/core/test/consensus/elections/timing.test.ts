import { expect, it } from 'vitest';
import { defaultOptions, Solo } from '../harness/index.js';

it('a follower campaigns sooner once only its maximum election timeout is lowered', () => {
  const solo = new Solo({ options: { electionTimeoutMaxMs: 3_600_000 } });
  solo.now = 2_000;
  expect(solo.tick()).toEqual([]);
  solo.give((replica, time) => replica.retime(defaultOptions, time));
  solo.now += defaultOptions.electionTimeoutMaxMs;
  expect(solo.tick().map(({ message }) => message.type)).toEqual(['voteRequest', 'voteRequest']);
});
