import type { Configuration, VoteRequest } from '@raft/base';
import { EntryBlock, EntryType } from '@raft/base';
import { describe, expect, it } from 'vitest';
import { encodeConfiguration } from '../../src/log/configuration.js';
import { Solo } from '../consensus/harness/solo.js';

const member = (id: string) => ({ id, address: id, port: 1, incarnation: '' });
const times = { clusterTime: 0, wallTime: 0 };

function configuration(ids: readonly string[], removed: readonly string[] = []): Configuration {
  return { members: ids.map(member), voters: ids, oldVoters: null, learners: [], removed };
}

function log(...configurations: readonly Configuration[]): EntryBlock[] {
  return configurations.map((data, i) => {
    return EntryBlock.encode(i + 1, 1, times, [{ type: EntryType.config, data: encodeConfiguration(data) }]);
  });
}

const request: VoteRequest = {
  type: 'voteRequest',
  term: 5,
  preVote: false,
  transfer: false,
  lastIndex: 9,
  lastTerm: 4,
};

/** A follower whose log ends with the removal of d, which it knows to be committed. */
function follower(blocks: readonly EntryBlock[], committed: number): Solo {
  const solo = new Solo({ log: blocks, term: 1, options: { leaderStickinessMs: 0 } });
  solo.receive('b', { type: 'heartbeatRequest', term: 1, commit: committed, round: 1 });
  return solo;
}

describe('a node that a committed change has removed', () => {
  const blocks = log(configuration(['a', 'b', 'd']), configuration(['a', 'b'], ['d']));

  it('gets no response to its vote requests while there is a leader', () => {
    const solo = follower(blocks, 2);
    expect(solo.answer('d', request)).toEqual([]);
    expect(solo.replica.term).toBe(1);
  });

  it('is granted a vote while there is no leader, because entries that the voter lacks may have added the node again', () => {
    const solo = follower(blocks, 2);
    solo.replica.setLeader(null);
    expect(solo.answer('d', request)).toMatchObject([{ to: 'd', message: { granted: true, term: 5 } }]);
  });

  it('gets a response once an entry, committed or not, has re-added it', () => {
    const again = log(configuration(['a', 'b', 'd']), configuration(['a', 'b'], ['d']), configuration(['a', 'b', 'd']));
    const solo = follower(again, 2);
    expect(solo.answer('d', request)).toMatchObject([{ to: 'd', message: { granted: true } }]);
  });

  it('is still known as removed after a restart', () => {
    const solo = follower(blocks, 2);
    solo.restart();
    solo.receive('b', { type: 'heartbeatRequest', term: 1, commit: 2, round: 2 });
    expect(solo.replica.wasRemoved('d')).toBe(true);
  });
});
