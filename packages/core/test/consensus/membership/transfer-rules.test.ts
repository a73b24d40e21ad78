import { describe, expect, it } from 'vitest';
import {
  appendRequest,
  appendResponse,
  commandsAt,
  defaultOptions,
  heartbeat,
  type Sent,
  Solo,
} from '../harness/index.js';

const timeoutNow = { type: 'timeoutNowRequest', term: 2 } as const;
const receiversOf = (type: string, sent: readonly Sent[]) =>
  sent.filter(({ message }) => message.type === type).map(({ to }) => to);

/** A leader whose log ends at 3; `b` has acknowledged 2, and `c` all of it. */
function leader(): Solo {
  const solo = new Solo({ learners: ['d'] });
  solo.lead('b');
  solo.propose('x');
  solo.syncAll();
  solo.receive('b', appendResponse({ index: 2 }));
  solo.receive('c', appendResponse({ index: 3 }));
  return solo;
}

const transfer = (solo: Solo, target: string | null) => solo.replica.transferLeadership(target, solo.time);

describe('a leader that transfers leadership', () => {
  it('sends TimeoutNow once, when the target has the complete log, and rejects proposals meanwhile', () => {
    const solo = leader();
    transfer(solo, 'b');
    expect(receiversOf('timeoutNowRequest', solo.tick())).toEqual([]);
    expect(solo.propose('y')).toEqual({ accepted: false, reason: 'transferring' });
    expect(receiversOf('timeoutNowRequest', solo.receive('b', appendResponse({ index: 3 })))).toEqual(['b']);
    expect(receiversOf('timeoutNowRequest', solo.tick())).toEqual([]);
  });

  it('chooses the voter with the longest log', () => {
    expect(transfer(leader(), null)).toEqual({ accepted: true, target: 'c' });
  });

  it('chooses neither a silent voter nor a learner', () => {
    const solo = leader();
    solo.now += defaultOptions.electionTimeoutMinMs / 2;
    solo.receive('b', appendResponse({ index: 2 }));
    solo.receive('d', appendResponse({ index: 3 }));
    solo.now += defaultOptions.electionTimeoutMinMs / 2 + 1;
    expect(transfer(solo, null)).toEqual({ accepted: true, target: 'b' });
  });

  it('rejects a learner as the target, and a second target', () => {
    const solo = leader();
    expect(transfer(solo, 'd')).toEqual({ accepted: false, reason: 'notVoter' });
    transfer(solo, 'b');
    expect(transfer(solo, 'c')).toEqual({ accepted: false, reason: 'inProgress' });
  });

  it('accepts proposals again at the first deadline, however often the transfer was requested', () => {
    const solo = leader();
    const deadline = solo.now + defaultOptions.electionTimeoutMaxMs;
    while (solo.now < deadline) {
      transfer(solo, 'b');
      solo.now += 100;
      solo.receive('c', appendResponse({ index: 3 }));
      solo.tick();
    }
    expect(solo.propose('y')).toEqual(expect.objectContaining({ accepted: true }));
  });
});

describe('the target of a transfer', () => {
  it('campaigns without a pre-vote, once its log is durable', () => {
    const solo = new Solo();
    solo.answer('b', heartbeat());
    solo.receive('b', appendRequest({ blocks: [commandsAt(2, 2)] }));
    solo.receive('b', timeoutNow);
    expect(solo.replica.term).toBe(2);
    const requests = solo.syncAll().filter(({ message }) => message.type === 'voteRequest');
    expect(requests[0]?.message).toMatchObject({ term: 3, preVote: false, transfer: true, lastIndex: 2 });
  });

  it('ignores a node that is not its leader', () => {
    const solo = new Solo();
    solo.answer('b', heartbeat());
    expect(receiversOf('voteRequest', solo.answer('c', timeoutNow))).toEqual([]);
  });

  it('does not campaign as a learner', () => {
    const solo = new Solo({ voters: ['b', 'c'], learners: ['a'] });
    solo.answer('b', heartbeat({ commit: 1 }));
    expect(receiversOf('voteRequest', solo.answer('b', timeoutNow))).toEqual([]);
  });
});

it('forgets a TimeoutNow that waits for the disk when a later term begins', () => {
  const solo = new Solo();
  solo.receive('b', heartbeat({ term: 2 }));
  solo.receive('b', timeoutNow);
  solo.receive('c', heartbeat({ term: 3 }));
  solo.syncAll();
  expect(solo.replica).toMatchObject({ role: 'follower', term: 3, leader: 'c' });
});
