import type { ConsensusMessage } from '@raft/base';
import { EntryType } from '@raft/base';
import { describe, expect, it } from 'vitest';
import { parseBootId } from '../../../src/consensus/state/peer-identity.js';
import { byId, encodeConfiguration } from '../../../src/log/configuration.js';
import {
  appendRequest,
  blockOf,
  heartbeat,
  member,
  type Sent,
  Solo,
  voteRequest,
  voteResponse,
} from '../harness/index.js';

/** A node whose configuration has the incarnation of `b`, and not yet that of `c`. */
function knowing(): Solo {
  const members = [member('a'), member('b', 'first'), member('c')].sort(byId);
  const configuration = { members, voters: ['a', 'b', 'c'], oldVoters: null, learners: [] };
  return new Solo({ log: [blockOf(1, 1, { type: EntryType.config, data: encodeConfiguration(configuration) })] });
}

function receiveFrom(solo: Solo, id: string, incarnation: string, message: ConsensusMessage): readonly Sent[] {
  const sent = solo.give((replica, time) => replica.receive(parseBootId(id, incarnation), message, time));
  const { events } = solo.last;
  return [...sent, ...solo.syncAll(), ...events.map((event) => ({ to: 'event', message: event }) as unknown as Sent)];
}

describe('a member with an incarnation mismatch', () => {
  it('is ignored while there is a leader', () => {
    for (const message of [voteRequest({ term: 5 }), voteRequest({ term: 5, preVote: true })]) {
      const solo = knowing();
      solo.receive('c', heartbeat());
      const heard = receiveFrom(solo, 'b', 'second', message);
      const conflict = { type: 'identityConflict', peer: 'b', expected: 'first', actual: 'second' };
      expect(heard.at(-1)).toEqual({ to: 'event', message: conflict });
      expect(solo.replica).toMatchObject({ vote: null, leader: 'c' });
    }
  });

  it('is granted a vote while there is no leader, because it may have been removed and added again', () => {
    const heard = receiveFrom(knowing(), 'b', 'second', voteRequest());
    expect(heard).toMatchObject([{ to: 'b', message: { granted: true } }]);
  });

  it('is accepted as the leader when it sends a heartbeat or an append, because other voters have elected it', () => {
    for (const message of [heartbeat(), appendRequest()]) {
      const solo = knowing();
      receiveFrom(solo, 'b', 'second', message);
      expect(solo.replica.leader).toBe('b');
    }
  });

  it('does not count towards a pre-vote majority', () => {
    const solo = knowing();
    solo.timeOut();
    receiveFrom(solo, 'b', 'second', voteResponse({ preVote: true }));
    expect(solo.replica.role).toBe('follower');
    receiveFrom(solo, 'b', 'first', voteResponse({ preVote: true }));
    expect(solo.replica.role).toBe('candidate');
  });

  it("is not assumed when the candidate's incarnation matches or none is recorded: the vote is granted", () => {
    for (const [id, incarnation] of [
      ['b', 'first'],
      ['c', 'any'],
      ['stranger', 'any'],
    ] as const) {
      const heard = receiveFrom(knowing(), id, incarnation, voteRequest());
      expect(heard).toMatchObject([{ to: id, message: { granted: true } }]);
    }
  });
});
