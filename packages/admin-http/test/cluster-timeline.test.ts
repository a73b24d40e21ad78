import { describe, expect, it } from 'vitest';
import { timelineOf } from '../src/cluster/timeline.js';

/** Each member's events are `[timestamp, type, data]`. */
function timeline(members) {
  const recordings = Object.entries(members).map(([nodeId, events]) => ({
    events: events.map(([timestamp, type, data = {}]) => ({ nodeId, timestamp, type, data })),
  }));
  return timelineOf(recordings);
}
const textsOf = (members) => timeline(members).map(({ text }) => text);
const elected = (at, leaderId, term) => [at, 'leader.elected', { leaderId, term }];
const change = (action, index = 5) => ({ action, nodeId: 'd', index, before: ['a'], after: ['a', 'd'] });

it.each([
  ['node.failed', { nodeId: 'a', error: 'EIO' }, 'problem', 'a failed: EIO'],
  ['node.failed', { nodeId: 'c' }, 'problem', 'c was marked as failed by the leader'],
  ['node.recovered', { nodeId: 'c' }, 'info', 'c came back'],
  ['cluster.quorum.lost', {}, 'problem', 'a lost contact with a quorum'],
  ['cluster.membership.changed', { before: [], after: ['b', 'a'] }, 'info', 'a and b formed the cluster'],
  ['cluster.membership.changed', change('removed'), 'info', 'd was removed'],
  ['cluster.membership.changed', change('demoted'), 'info', 'd was demoted to learner'],
  ['snapshot.completed', {}, 'info', 'a took a snapshot'],
  ['snapshot.restored', { index: 7 }, 'info', 'a restored the snapshot at index 7'],
  ['snapshot.failed', { error: 'ENOSPC' }, 'problem', 'a could not take a snapshot: ENOSPC'],
  ['storage.stalled', { sinceMs: 2_000 }, 'problem', 'a waited 2.0 s for a disk write'],
  ['storage.failed', { error: 'EIO' }, 'problem', 'a had a storage failure: EIO'],
  ['loop.stalled', { blockedMs: 700 }, 'problem', 'a was paused or blocked for 700 ms'],
  ['config.reloaded', { changed: ['log.level'] }, 'info', 'a changed log.level'],
  ['leader.elected', { leaderId: 'a', term: 1 }, 'election', 'a became leader in term 1'],
  ['leader.elected', { leaderId: 'b', term: 1 }, 'info', 'b was leader in term 1'],
])('%s with %j is of the kind %s: %s', (type, data, kind, text) => {
  expect(timeline({ a: [[5, type, data]] })).toEqual([{ at: 5, kind, text }]);
});

it.each([
  ['config.reloaded', { changed: [] }],
  ['cluster.quorum.achieved', {}],
  ['leader.lost', {}],
])('%s with %j alone is not told', (type, data) => expect(timeline({ a: [[5, type, data]] })).toEqual([]));

it('several members have a verb in the plural', () => {
  const failed = ['b', 'c'].map((nodeId) => [5, 'node.failed', { nodeId }]);
  expect(textsOf({ a: failed })).toEqual(['b and c were marked as failed by the leader']);
});

it('a quorum is regained only if it was lost since the start', () => {
  const lost = [1, 'cluster.quorum.lost'];
  const achieved = [3, 'cluster.quorum.achieved'];
  const texts = textsOf({ a: [lost, achieved], b: [lost, [2, 'node.started'], achieved] });
  expect(texts[0]).toBe('a regained contact with a quorum');
});

describe('an election', () => {
  const b = [elected(1_000, 'a', 1), [5_000, 'leader.lost'], elected(5_400, 'b', 2)];
  const stepdown = (at) => [[at, 'leader.stepdown', { reason: 'no quorum' }]];

  it.each([
    ['the former leader stepped down', { a: stepdown(4_000) }, 'stepped down (no quorum)'],
    ['it stepped down in an earlier term', { a: stepdown(500) }, 'stopped answering'],
    ['it stepped down only afterwards', { a: stepdown(5_900) }, 'stopped answering'],
    ['another member stepped down', { c: stepdown(4_000) }, 'stopped answering'],
  ])('has the right cause when %s', (_, others, cause) => {
    expect(textsOf({ ...others, b })[0]).toBe(`b became leader after a ${cause}: 400 ms without a leader`);
  });

  it('of the same leader counts the time from its own loss', () => {
    const events = [elected(1_000, 'a', 1), [5_000, 'leader.lost'], elected(5_400, 'a', 2)].map(
      ([timestamp, type, data]) => ({ nodeId: 'a', timestamp, type, data, silenceMs: 4_000 }),
    );
    expect(timelineOf([{ events }])[0].text).toBe('a became leader again: 400 ms without a leader');
  });

  it("is told by the winner, even if another member's clock is behind", () => {
    expect(textsOf({ c: [elected(5_000, 'b', 2)], b })[0]).toMatch(/^b became leader after a/);
  });

  it('is told once by the others if the winner gives no history', () => {
    const events = [elected(1_000, 'a', 1), elected(5_000, 'd', 2)];
    expect(timeline({ b: events, c: events })).toMatchObject([
      { kind: 'election', text: 'd became leader in term 2' },
      { kind: 'info' },
    ]);
  });

  it('after a restart is not explained by events from before it', () => {
    const restarted = [elected(1_000, 'a', 1), [2_000, 'node.started'], elected(3_000, 'b', 2)];
    expect(textsOf({ b: restarted })[0]).toBe('b became leader in term 2');
  });
});

it.each([
  [9_999, ['a and b started']],
  [10_000, ['b started', 'a started']],
])('members that do the same %d ms apart are told as %j', (at, texts) => {
  expect(textsOf({ b: [[at, 'node.started']], a: [[0, 'node.started']] })).toEqual(texts);
});

it('a change of membership is told once, however many members saw it, and a repeated one again', () => {
  const added = (at, index) => [at, 'cluster.membership.changed', change('added', index)];
  const texts = textsOf({ a: [added(0, 5), added(1, 9)], b: [added(60_000, 5)] });
  expect(texts).toEqual(['d was added', 'd was added']);
});

it('the timeline has the newest 100 entries', () => {
  const events = Array.from({ length: 101 }, (_, i) => [i, 'snapshot.restored', { index: i }]);
  const entries = timeline({ a: events });
  expect([entries.length, entries[0].at, entries.at(-1).at]).toEqual([100, 100, 1]);
});
