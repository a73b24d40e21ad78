/** What the view of the cluster concludes from reports that are missing or disagree. */

import { describe, expect, it } from 'vitest';
import { reportsOf } from './support/reports.js';

describe('the leader', () => {
  it.each([
    ['it has lost its quorum', (c) => Object.assign(c.reports.a.cluster, { hasQuorum: false })],
    ['its connections to the voters have just broken', (c) => [c.cut('a', 'b'), c.cut('a', 'c')]],
    ['it has just died, and its followers still believe in it', (c) => c.kill('a')],
  ])('is not named when %s', (_, change) => {
    const cluster = reportsOf('abc', 'd');
    change(cluster);
    expect(cluster.view()).toMatchObject({ leader: null, hasQuorum: false, term: 2 });
    expect(cluster.member('a').role).toBeNull();
  });

  it('is named by its followers if it gives no report, and then nothing is measured', () => {
    const cluster = reportsOf();
    cluster.silence('a');
    for (const { stats } of Object.values(cluster.reports)) stats.term = 1;
    expect(cluster.view()).toMatchObject({ leader: 'a', hasQuorum: true, availableVoters: 3 });
    expect(cluster.member('c')).toMatchObject({ status: 'active', matchIndex: null, lag: null, lagMs: null });
  });

  it.each([
    [3, 'c'],
    [2, 'a'],
  ])('of a follower in term %d, against one that reports term 2, is %s', (term, leader) => {
    const cluster = reportsOf();
    cluster.silence('c');
    cluster.reports.b.stats.term = term;
    cluster.reports.b.cluster.leader = 'c';
    cluster.info('b', 'c').status = 'active';
    expect(cluster.view()).toMatchObject({ leader, term });
  });

  it('of the higher term counts if two report', () => {
    const cluster = reportsOf();
    Object.assign(cluster.reports.c.stats, { role: 'leader', term: 3 });
    expect(cluster.view().members.map(({ role }) => role)).toEqual([null, 'follower', 'leader']);
  });
});

describe('the configuration', () => {
  it.each([
    ["the leader's", '', 1],
    ['the newest without a leader', 'a', 7],
  ])('is %s', (_, dead, configurationIndex) => {
    const cluster = reportsOf();
    cluster.reports.c.cluster.configurationIndex = 7;
    cluster.kill(dead);
    expect(cluster.view()).toMatchObject({ configurationIndex });
  });

  it('has the state machines that a follower reports, if the leader is too old to', () => {
    const cluster = reportsOf();
    cluster.reports.c.cluster.machines = [{ name: 'orders', version: 2 }];
    cluster.info('c', 'b').machines = { orders: 3 };
    const { machines, members } = cluster.view();
    expect(machines).toEqual([{ name: 'orders', version: 2 }]);
    expect(members.map((member) => member.machines)).toEqual([null, { orders: 3 }, null]);
  });

  it('has no state machines if the members run the map alone', () => {
    const view = reportsOf().view();
    expect([view, ...view.members].filter((one) => 'machines' in one)).toEqual([]);
  });
});

describe('a member', () => {
  it("has the leader's measurements, and its own word on its version", () => {
    const cluster = reportsOf();
    const measured = { matchIndex: 5, lag: 4, lagMs: 300, lastContactMs: 40 };
    const own = { version: '2.0.0', adminUrl: 'http://c.test', applicationVersion: 2 };
    Object.assign(cluster.info('a', 'c'), measured, { version: '1.0.0' });
    Object.assign(cluster.info('c', 'c'), own);
    expect(cluster.member('c')).toMatchObject({ state: 'up', reason: null, isAvailable: true, ...measured, ...own });
  });

  it.each([
    ['only the leader reaches', (c) => c.silence('c'), 'unknown', /^a has contact with it, but b got no report/, true],
    ['this node has not heard of', (c) => c.answers.delete('c'), 'unknown', /^b does not know/, true],
    ['nobody reaches', (c) => c.kill('c'), 'unreachable', /^connection refused$/, false],
    ['has other data', (c) => [c.kill('c'), c.silence('c', 'RAFT_CLUSTER_MISMATCH')], 'unreachable', /data$/, false],
  ])('that %s has its state and the reason', (_, change, state, reason, isAvailable) => {
    const cluster = reportsOf();
    change(cluster);
    expect(cluster.member('c')).toMatchObject({
      state,
      reason: expect.stringMatching(reason),
      isAvailable,
      role: null,
    });
  });

  it.each([
    ["the leader's contact", { lastContactMs: 1_000 }, 2_000, 1_000],
    ['its last report', { lastContactMs: 5_000 }, 2_000, 2_000],
    ['its connection', { lastContactMs: 5_000 }, null, 3_000],
    ['its connection, and not the election of a leader that it never answered', { matchIndex: 0 }, null, 3_000],
  ])('that is dead counts as silent since its latest sign of life: %s', (_, measured, ageMs, lastContactMs) => {
    const cluster = reportsOf();
    cluster.kill('c');
    Object.assign(cluster.info('a', 'c'), measured);
    cluster.answers.get('c').ageMs = ageMs;
    expect(cluster.member('c')).toMatchObject({ lastContactMs });
  });

  it('has the causes of its broken links in plain words', () => {
    const cluster = reportsOf();
    cluster.cut('b', 'c');
    expect(cluster.member('b').report.links).toEqual([
      { id: 'a', lost: null },
      { id: 'c', lost: { reason: 'connection refused', forMs: 3_000 } },
    ]);
  });
});

describe("a member's checks", () => {
  const levelsOf = (cluster) => cluster.member('b').checks.map(({ name, level }) => `${name} ${level}`);

  it('come worst first', () => {
    const cluster = reportsOf();
    cluster.check('b', 'quorum', 'healthy');
    cluster.check('b', 'clock', 'degraded');
    cluster.check('b', 'storage', 'unhealthy');
    cluster.check('b', 'raft-node', 'healthy');
    expect(levelsOf(cluster)).toEqual(['storage unhealthy', 'clock degraded', 'quorum healthy', 'raft-node healthy']);
  });

  it('do not pass for a leader that the cluster has lost', () => {
    const cluster = reportsOf();
    for (const name of ['storage', 'raft-node', 'quorum']) cluster.check('b', name, 'healthy');
    cluster.kill('a');
    expect(cluster.member('b').checks).toMatchObject([
      { name: 'quorum', level: 'unhealthy', healthy: false },
      { name: 'raft-node', level: 'degraded', healthy: true },
      { name: 'storage', level: 'healthy', message: 'a finding' },
    ]);
  });

  it('stay as they are where the member knows better', () => {
    const cluster = reportsOf();
    for (const name of ['raft-node', 'quorum', 'transport']) cluster.check('b', name, 'unhealthy');
    cluster.reports.b.cluster.hasQuorum = false;
    expect(cluster.member('b').checks).toEqual(cluster.reports.b.health.checks);
  });
});
