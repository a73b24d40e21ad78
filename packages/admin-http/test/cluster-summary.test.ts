import { describe, expect, it } from 'vitest';
import { duration } from '../src/cluster/words.js';
import { reportsOf } from './support/reports.js';

const memberDown = 'a-member-is-down-or-lags';
const messagesOf = (cluster) => cluster.view().problems.map(({ message }) => message);
const unsync = ({ reports }, id) => Object.assign(reports[id].stats, { syncWrites: false });
const fill = ({ reports }, id, stateBytes) => Object.assign(reports[id].stats, { stateBytes, quotaBytes: 100 });
const refuse = ({ reports }, id) => Object.assign(reports[id].stats, { rejectsWrites: true });

describe('the headline', () => {
  it.each([
    ['nothing is wrong', () => {}, 'healthy', 'All is well'],
    ['every check passes', (c) => c.check('abc', 'storage', 'healthy'), 'healthy', 'All is well'],
    ['a check fails', (c) => c.check('c', 'storage'), 'degraded', 'Works, but needs a look'],
    ['the leader rejects writes', (c) => refuse(c, 'a'), 'critical', 'The leader rejects writes'],
    ['only a follower would reject writes', (c) => refuse(c, 'c'), 'healthy', 'All is well'],
    ['the map is at its quota', (c) => fill(c, 'a', 100), 'critical', 'The map is full'],
    ['the map is below its quota', (c) => fill(c, 'a', 99), 'healthy', 'All is well'],
    ["only a follower's quota is reached", (c) => fill(c, 'c', 100), 'healthy', 'All is well'],
    [
      'the quota is one of two findings',
      (c) => [c.check('a', 'clock'), c.check('a', 'quota')],
      'degraded',
      'nearly full',
    ],
    ['members differ too', (c) => [c.check('a', 'quota'), c.check('a', 'state-hashes')], 'degraded', 'Members differ'],
    ['the leader has died', (c) => c.kill('a'), 'critical', 'No leader'],
    ['both others have died', (c) => c.kill('ac'), 'critical', 'No quorum'],
  ])('when %s', (_, change, level, headline) => {
    const cluster = reportsOf();
    change(cluster);
    expect(cluster.view()).toMatchObject({ level, headline: expect.stringContaining(headline) });
  });

  it.each([
    ['abc', '', 'c', 'if one more voter fails, nothing can be written'],
    ['abcde', '', 'c', 'only 1 more may fail'],
    ['abcde', '', 'cd', 'if one more voter fails, nothing can be written'],
    ['abc', 'd', 'c', 'if one more voter fails, nothing can be written'],
    ['abc', 'd', 'd', 'needs a look'],
    ['ab', 'c', 'c', 'if one more voter fails, nothing can be written'],
  ])('for the voters %s and the learners "%s" without %s says: %s', (voters, learners, dead, tolerance) => {
    const cluster = reportsOf(voters, learners);
    cluster.kill(dead);
    expect(cluster.view()).toMatchObject({ level: 'degraded', headline: `Works, but ${tolerance}` });
  });

  it('counts a missing learner that is to vote, as after a replacement', () => {
    const cluster = reportsOf('abcd', 'e');
    cluster.info('a', 'e').promote = true;
    cluster.kill('e');
    expect(cluster.view().headline).toBe('Works, but only 1 more may fail');
  });

  it('of a node outside any cluster comes with its own explanation', () => {
    expect(reportsOf('', 'b').view()).toMatchObject({
      level: 'critical',
      headline: 'b belongs to no cluster yet',
      problems: [{ message: 'b explains itself' }],
    });
  });
});

describe('without a leader', () => {
  it.each([
    ['abc', '', 'ac', '1 of 3 voters, and 2', 'a or c'],
    ['abc', 'd', 'acd', '1 of 3 voters, and 2', 'a or c'],
    ['abcde', '', 'acde', '1 of 5 voters, and 3', '2 of a, c, d and e'],
  ])(
    'the voters %s and the learners "%s" without %s are told whom to bring back',
    (voters, learners, dead, count, whom) => {
      const cluster = reportsOf(voters, learners);
      cluster.kill(dead);
      expect(cluster.view().problems[0]).toEqual({
        message: `b reaches ${count} are needed`,
        nextStep: expect.stringContaining(`bring back ${whom}.`),
        runbook: 'no-leader',
      });
    },
  );

  it('a quorum is told to wait for the election, and not to replace the dead member', () => {
    const cluster = reportsOf();
    cluster.kill('a');
    expect(cluster.view().problems).toMatchObject([
      {
        message: expect.stringContaining('2 of 3 voters'),
        nextStep: expect.stringMatching(/^wait/),
        runbook: 'no-leader',
      },
      { message: expect.stringMatching(/^a has been unreachable/), nextStep: null, runbook: null },
    ]);
  });

  it('the checks that only say so are not listed again', () => {
    const cluster = reportsOf();
    cluster.kill('a');
    for (const name of ['quorum', 'raft-node']) cluster.check('bc', name, 'unhealthy');
    expect(messagesOf(cluster)).toHaveLength(2);
  });
});

describe('a missing member', () => {
  it.each([
    ['is dead', (c) => c.kill('c'), 'c has been unreachable for 20 ms: connection refused', 'start it'],
    [
      'has never responded',
      (c) => [c.silence('c'), Object.assign(c.info('a', 'c'), { status: 'inactive', matchIndex: 0 })],
      'c has been unreachable: no response within a second',
      'may only be slow: run raft check network',
    ],
    [
      'is older',
      (c) => c.silence('c', 'RAFT_UNSUPPORTED_VERSION'),
      'the state of c is unknown',
      'raft health against c',
    ],
    [
      'is cut off from the leader',
      (c) => c.cut('a', 'c'),
      'c runs, but the leader a has no contact',
      'raft why against c',
    ],
  ])('that %s is one problem with a next step', (_, change, message, nextStep) => {
    const cluster = reportsOf();
    change(cluster);
    expect(cluster.view().problems).toEqual([
      { message: expect.stringContaining(message), nextStep: expect.stringContaining(nextStep), runbook: memberDown },
    ]);
  });

  it('is not dated from the last time that somebody asked', () => {
    const cluster = reportsOf();
    for (const id of 'ac') cluster.silence(id);
    Object.assign(cluster.answers.get('c'), { report: cluster.reports.c, ageMs: 20_000 });
    expect(messagesOf(cluster)).toContainEqual(expect.stringMatching(/^c has been unreachable for at most 20 s/));
  });

  it('does not hide that the leader applies no entries', () => {
    const cluster = reportsOf();
    cluster.kill('c');
    cluster.info('a', 'c').lag = 500;
    Object.assign(cluster.reports.a.stats, { commitIndex: 9, lastApplied: 3 });
    cluster.check('a', 'replication-lag');
    expect(cluster.view().problems[1]).toMatchObject({ runbook: 'writes-are-slow' });
  });

  it('is not listed again as a broken link or as lag', () => {
    const cluster = reportsOf();
    cluster.kill('c');
    cluster.info('a', 'c').lag = 500;
    for (const name of ['transport', 'replication-lag']) cluster.check('a', name);
    expect(messagesOf(cluster)).toEqual([expect.stringMatching(/^c has been unreachable/)]);
  });

  it('does not hide a broken link between two others', () => {
    const cluster = reportsOf('abcde');
    cluster.kill('e');
    cluster.cut('c', 'd');
    cluster.check('c', 'transport');
    expect(messagesOf(cluster)[1]).toMatch(/^on c, transport: unreachable: d \(connection refused, for 3.0 s\), e /);
  });

  it('that does not lag does not hide the lag of another', () => {
    const cluster = reportsOf();
    cluster.kill('c');
    cluster.info('a', 'b').lag = 500;
    cluster.check('a', 'replication-lag');
    expect(cluster.view().problems[1]).toMatchObject({
      message: 'on a, replication-lag: a finding',
      runbook: memberDown,
    });
  });

  it('has no findings from its old report', () => {
    const cluster = reportsOf();
    cluster.kill('c');
    cluster.answers.get('c').report = cluster.reports.c;
    unsync(cluster, 'c');
    expect(messagesOf(cluster)).toHaveLength(1);
  });
});

describe('a finding', () => {
  it.each([
    ['storage', 'degraded', ['on a and c, storage: 350 ms (as a reports it)']],
    ['storage', 'unhealthy', ['on a, storage: 350 ms', 'on c, storage: 360 ms']],
    ['certificates', 'degraded', ['on a, certificates: 350 ms', 'on c, certificates: 360 ms']],
  ])('of %s that is %s with other words on two members is listed as %j', (name, level, messages) => {
    const cluster = reportsOf();
    cluster.check('a', name, level, '350 ms');
    cluster.check('c', name, level, '360 ms');
    expect(messagesOf(cluster)).toEqual(messages);
  });

  it.each([
    ['disk-space', 'disk-full'],
    ['quota', 'the-map-is-full'],
    ['state-hashes', 'members-differ'],
    ['storage', 'slow-disk'],
    ['event-loop', 'writes-are-slow'],
    ['certificates', 'a-certificate-expires'],
    ['config-reload', 'a-change-is-rejected'],
    ['state-machine', 'writes-are-slow'],
    ['overload', 'writes-are-slow'],
    ['snapshots', 'snapshots-fail'],
    ['zones', 'one-zone-has-too-many-voters'],
    ['raft-node', null],
    ['own-check', null],
  ])('of the check %s has the runbook %s', (name, runbook) => {
    const cluster = reportsOf();
    cluster.check('c', name);
    expect(cluster.view().problems).toEqual([{ message: `on c, ${name}: a finding`, nextStep: 'a step', runbook }]);
  });

  it('of several members is one problem', () => {
    const cluster = reportsOf();
    cluster.check('abc', 'storage');
    cluster.check('b', 'event-loop', 'degraded', 'event-loop delay is 2 s');
    expect(messagesOf(cluster)).toEqual(['on a, b and c, storage: a finding', 'on b, event-loop delay is 2 s']);
  });

  it('is made of writes that are not synced', () => {
    const cluster = reportsOf();
    unsync(cluster, 'c');
    expect(cluster.view().problems).toMatchObject([
      { message: expect.stringMatching(/^on c, .*power cut/), runbook: 'writes-are-not-synced' },
    ]);
  });
});

it.each([
  [999, '999 ms'],
  [1_000, '1.0 s'],
  [10_000, '10 s'],
  [119_000, '119 s'],
  [120_000, '2 min'],
  [7_140_000, '119 min'],
  [7_200_000, '2 h'],
])('%d ms are shown as %s', (ms, text) => expect(duration(ms)).toBe(text));
