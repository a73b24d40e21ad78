import { describe, expect, it } from 'vitest';
import { appendRequest, Cluster, commandsAt, heartbeat, Solo, voteRequest, voteResponse } from '../harness/index.js';

describe('safety of votes and terms', () => {
  it('a vote is sent only once it is durable', () => {
    const solo = new Solo();
    expect(solo.receive('b', voteRequest())).toEqual([]);
    expect(solo.last.write?.hardState).toEqual({ term: 2, vote: 'b' });
    expect(solo.sync()).toEqual([{ to: 'b', message: voteResponse() }]);
  });

  it('a rejection is sent only once its term is durable', () => {
    const solo = new Solo({ log: [1, 2, 2] });
    expect(solo.receive('b', voteRequest({ term: 7 }))).toEqual([]);
    expect(solo.sync()[0]?.message).toEqual(voteResponse({ term: 7, granted: false }));
    expect(solo.disk.records.hardState).toEqual({ term: 7, vote: null });
  });

  it('term and vote are stored in one write', () => {
    const solo = new Solo();
    solo.receive('b', voteRequest({ term: 9 }));
    expect(solo.disk.pending).toMatchObject({ id: 1, hardState: { term: 9, vote: 'b' } });
    solo.sync();
    expect(solo.disk.pending).toBeNull();
  });

  it('a vote whose write never completes is never sent', () => {
    const solo = new Solo();
    solo.receive('b', voteRequest());
    const later = [heartbeat({ term: 1 }), voteRequest(), voteRequest({ term: 1 }), appendRequest({ term: 1 })];
    const sent = later.flatMap((message) => solo.receive('b', message));
    expect(sent).toEqual([]);
    solo.restart();
    expect(solo.replica).toMatchObject({ term: 1, vote: null });
    expect(solo.answer('c', voteRequest())[0]?.message).toMatchObject({ granted: true });
  });

  it('a vote is remembered after a restart', () => {
    const solo = new Solo();
    solo.answer('b', voteRequest());
    solo.restart();
    expect(solo.answer('c', voteRequest())[0]?.message).toMatchObject({ term: 2, granted: false });
    expect(solo.answer('b', voteRequest())[0]?.message).toMatchObject({ term: 2, granted: true });
  });

  it('a candidate requests votes only once its own vote is durable', () => {
    const solo = new Solo({ options: { preVote: false } });
    expect(solo.timeOut()).toEqual([]);
    expect(solo.last.write?.hardState).toEqual({ term: 2, vote: 'a' });
    expect(solo.sync().map(({ to }) => to)).toEqual(['b', 'c']);
  });

  /** Found by the simulator (seed 2310): the candidate could be a learner by the time the request was sent. */
  it('vote requests that wait for a write are dropped when the election ends', () => {
    const solo = new Solo({ options: { preVote: false } });
    solo.timeOut();
    solo.receive('b', heartbeat({ term: 2 }));
    expect(solo.sync().map(({ message }) => message.type)).not.toContain('voteRequest');
  });

  it('a node that has lost entries to corruption grants no vote until it has them again', () => {
    const solo = new Solo({ log: [1, 1] });
    solo.replica.log.promised = { index: 3, term: 1 };
    const complete = voteRequest({ lastIndex: 9, lastTerm: 1 });
    expect(solo.answer('b', complete)[0]?.message).toMatchObject({ granted: false });
    expect(solo.answer('b', { ...complete, preVote: true, term: 3 })[0]?.message).toMatchObject({ granted: false });
    solo.receive('b', appendRequest({ prevIndex: 2, prevTerm: 1, blocks: [commandsAt(3, 1)] }));
    solo.syncAll();
    expect(solo.answer('c', { ...complete, term: 4, transfer: true })[0]?.message).toMatchObject({ granted: true });
  });

  it('a candidate counts its own vote only once it is durable', () => {
    const solo = new Solo({ voters: ['a'], options: { preVote: false } });
    solo.timeOut();
    expect(solo.replica.role).toBe('candidate');
    solo.sync();
    expect(solo.replica.role).toBe('leader');
  });

  it("a voter compares the candidate's log with its own whole log, durable or not", () => {
    const solo = new Solo();
    solo.receive('b', appendRequest({ term: 1, blocks: [commandsAt(2, 1)] }));
    expect(solo.disk.pending?.blocks).toHaveLength(1);
    solo.receive('c', voteRequest({ term: 2, transfer: true }));
    expect(solo.syncAll().at(-1)?.message).toEqual(voteResponse({ term: 2, granted: false }));
  });

  it('any voter can be elected, whatever its id', () => {
    for (const id of ['a', 'b', 'c']) {
      const cluster = new Cluster({ voters: ['a', 'b', 'c'] });
      expect(cluster.elect(id).role).toBe('leader');
    }
  });

  it('a shorter log with a newer last term gets the vote, and a longer log with an older term does not', () => {
    const newerAndShorter = { lastTerm: 3, lastIndex: 1 };
    const olderAndLonger = { lastTerm: 1, lastIndex: 9 };
    const granted = (log: object): unknown => {
      const [sent] = new Solo({ log: [1, 2, 2] }).answer('b', voteRequest({ term: 4, ...log }));
      return sent?.message;
    };
    expect(granted(newerAndShorter)).toMatchObject({ granted: true });
    expect(granted(olderAndLonger)).toMatchObject({ granted: false });
  });

  it('votes of learners and non-members are not counted', () => {
    const solo = new Solo({ voters: ['a', 'b', 'c', 'd', 'e'], learners: ['l'], options: { preVote: false } });
    solo.timeOut();
    solo.sync();
    for (const id of ['b', 'l', 'x', 'y']) solo.receive(id, voteResponse());
    expect(solo.replica.role).toBe('candidate');
    solo.receive('c', voteResponse());
    expect(solo.replica.role).toBe('leader');
  });

  it('a repeated vote is counted once', () => {
    const solo = new Solo({ voters: ['a', 'b', 'c', 'd', 'e'], options: { preVote: false } });
    solo.timeOut();
    solo.sync();
    for (let i = 0; i < 5; i++) solo.receive('b', voteResponse());
    expect(solo.replica.role).toBe('candidate');
  });

  it('a candidate needs a majority of all voters, not only of those that responded', () => {
    const solo = new Solo({ voters: ['a', 'b', 'c', 'd', 'e'] });
    solo.timeOut();
    solo.receive('b', voteResponse({ preVote: true }));
    expect(solo.replica).toMatchObject({ role: 'follower', term: 1 });
    solo.receive('c', voteResponse({ preVote: true }));
    expect(solo.replica).toMatchObject({ role: 'candidate', term: 2 });
    solo.sync();
    solo.receive('b', voteResponse());
    expect(solo.replica.role).toBe('candidate');
  });

  it('a candidate follows a leader of its own term', () => {
    for (const message of [heartbeat({ term: 2 }), appendRequest({ term: 2 })]) {
      const solo = new Solo({ options: { preVote: false } });
      solo.timeOut();
      solo.sync();
      solo.receive('b', message);
      expect(solo.replica).toMatchObject({ role: 'follower', leader: 'b', term: 2, campaign: null });
      solo.receive('c', voteResponse());
      expect(solo.replica.role).toBe('follower');
    }
  });

  it('a candidate wins with a majority, without waiting for the other voters', () => {
    const cluster = new Cluster({ voters: ['a', 'b', 'c', 'd', 'e'] });
    cluster.isolate('d');
    cluster.node('e').crash();
    cluster.elect('a');
    expect(cluster.node('a').role).toBe('leader');
  });

  it('counts no vote of an earlier election', () => {
    const solo = new Solo({ options: { preVote: false } });
    solo.timeOut();
    solo.sync();
    solo.timeOut();
    solo.sync();
    solo.receive('b', voteResponse({ term: 2 }));
    expect(solo.replica).toMatchObject({ term: 3, role: 'candidate' });
    solo.receive('b', voteResponse({ term: 3 }));
    expect(solo.replica.role).toBe('leader');
  });

  it('does not count a late vote in a pre-vote, or a late pre-vote rejection in a vote', () => {
    const solo = new Solo();
    solo.timeOut();
    solo.receive('b', voteResponse({ preVote: true }));
    solo.sync();
    expect(solo.replica).toMatchObject({ role: 'candidate', term: 2 });
    for (const id of ['b', 'c']) solo.receive(id, voteResponse({ preVote: true, granted: false }));
    expect(solo.replica.role).toBe('candidate');
    solo.timeOut();
    for (const id of ['b', 'c']) solo.receive(id, voteResponse());
    expect(solo.replica).toMatchObject({ role: 'follower', term: 2, campaign: { preVote: true } });
  });

  it('does not count a granted pre-vote as a vote', () => {
    const solo = new Solo();
    solo.timeOut();
    solo.receive('b', voteResponse({ preVote: true }));
    solo.sync();
    solo.receive('b', voteResponse({ preVote: true }));
    solo.receive('c', voteResponse({ preVote: true }));
    expect(solo.replica).toMatchObject({ role: 'candidate', term: 2 });
  });
});
