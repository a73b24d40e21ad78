import { describe, expect, it } from 'vitest';
import { seededRandom } from '../../../../../tooling/vitest/random.ts';
import { Cluster } from '../harness/cluster.js';
import { defaultOptions } from '../harness/options.js';

/** A cluster whose leader `a` has no lease. */
function led(ids, shape = {}) {
  const cluster = new Cluster({ voters: [...ids], ...shape });
  for (const node of cluster.up) node.replica.wantLease(false);
  cluster.elect('a');
  cluster.advance(1_500);
  return cluster;
}

const hint = (cluster, id, about = 'a') => cluster.node(id).give((replica, time) => replica.peerDown(about, time));

/** Kills the leader just after a write. `lateMs` delays the hint of every follower but `b`. */
function failover(cluster, lateMs = 0) {
  const { term } = cluster.leader;
  cluster.leader.propose('last');
  cluster.node('a').crash();
  cluster.advance(5);
  const killedAt = cluster.now;
  hint(cluster, 'b');
  cluster.advance(lateMs);
  for (const { id } of cluster.up) hint(cluster, id);
  cluster.advanceUntil(() => cluster.leader !== undefined, 10_000);
  const ms = cluster.now - killedAt;
  cluster.advance(3_000);
  return { ms, leader: cluster.leader.id, elections: cluster.leader.term - term };
}

const preVotesOf = (cluster, from) => cluster.network.count({ from, to: 'a', type: 'voteRequest' });

describe.each(['abc', 'abcde', 'abcdefg'])('after the leader of the nodes %s has died', (ids) => {
  it('the only voter with the last entry is elected soon after the others belatedly detect the death', () => {
    const cluster = led(ids);
    cluster.network.drop({ from: 'a', where: ({ to }) => to !== 'b' });
    expect(failover(cluster, 300)).toEqual({ ms: 375, leader: 'b', elections: 1 });
  });

  it.each([
    ['syncs of 50 to 150 ms', 100, false],
    ['syncs of 150 to 450 ms', 300, false],
    ['priorities that cancel the order of the ids', 2, true],
    ['such priorities and slow syncs', 100, true],
  ])('a single election is enough, even with %s', { tags: ['variant'] }, (_, syncMs, hasPriorities) => {
    const priorities = [...ids].map((id, i) => [id, { electionPriority: 100 - 15 * (ids.length - 1 - i) }]);
    const splits = Array.from({ length: 20 }, (_, seed) => seed).filter((seed) => {
      const random = seededRandom(seed);
      const cluster = led(ids, { seed, nodeOptions: hasPriorities ? Object.fromEntries(priorities) : {} });
      const delays = {};
      cluster.network.latency = ({ from, to }) => (delays[from + to] ??= 0.3 + random());
      for (const node of cluster.up) node.diskDelayMs = syncMs * (0.5 + random());
      return failover(cluster).elections > 1;
    });
    expect(splits).toEqual([]);
  });
});

it('a candidate that cannot receive vote responses delays the failover only once, and another voter wins', () => {
  const cluster = led('abcde');
  cluster.network.drop({ to: 'b', type: ['voteRequest', 'voteResponse'] });
  expect(failover(cluster)).toEqual({ ms: 525, leader: 'c', elections: 1 });
});

it('a false peer-down hint deposes no leader, is reported once, and soon causes only rare pre-votes', () => {
  const cluster = led('abc');
  const { status } = cluster.leader;
  cluster.network.cut('a', 'b');
  hint(cluster, 'b');
  cluster.advance(2_500);
  const early = preVotesOf(cluster, 'b');
  cluster.advance(10_000);
  expect(preVotesOf(cluster, 'b') - early).toBeLessThanOrEqual(10);
  expect(cluster.leader.status).toEqual(status);
  expect(cluster.node('b').events.filter(({ type }) => type === 'leaderDown')).toHaveLength(1);
});

it('a peer-down hint about a second peer ends the repeated pre-votes', () => {
  const cluster = led('abc');
  cluster.network.cut('a', 'b');
  hint(cluster, 'b');
  cluster.advance(100);
  hint(cluster, 'b', 'c');
  cluster.advance(700);
  expect(preVotesOf(cluster, 'b')).toBe(1);
});

it('a follower does not repeat an early pre-vote that no voter has answered', () => {
  const cluster = led('abc');
  cluster.isolate('b');
  hint(cluster, 'b');
  cluster.advance(800);
  expect(preVotesOf(cluster, 'b')).toBe(1);
});

it('a candidate that hears only one voter of five makes each of the others wait only once', () => {
  const cluster = led('abcde');
  // With one answer, b keeps repeating its pre-vote, but it can never win.
  cluster.network.drop({ to: 'b', where: ({ from }) => from === 'd' || from === 'e' });
  expect(failover(cluster)).toEqual({ ms: 525, leader: 'c', elections: 1 });
});

it('elections that have succeeded do not delay the retry of one that fails', () => {
  const cluster = led('abc');
  for (let round = 0; round < 12; round++) {
    const old = cluster.leader;
    cluster.isolate(old.id);
    expect(cluster.advanceUntil(() => cluster.up.some(({ role }) => role === 'candidate'), 10_000)).toBe(true);
    const { replica } = cluster.up.find(({ role }) => role === 'candidate');
    expect(replica.electionDeadline - cluster.now).toBeLessThanOrEqual(defaultOptions.electionTimeoutMaxMs);
    cluster.advance(1_000);
    cluster.rejoin(old.id);
    cluster.advance(1_000);
  }
});
