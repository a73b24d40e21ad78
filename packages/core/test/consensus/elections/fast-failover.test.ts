import { describe, expect, it } from 'vitest';
import { defaultOptions } from '../harness/options.js';
import { failover, hint, led } from './fast-failover-setup.js';

const preVotesOf = (cluster, from) => cluster.network.count({ from, to: 'a', type: 'voteRequest' });

describe.each(['abc', 'abcde', 'abcdefg'])('after the leader of the nodes %s has died', (ids) => {
  it('the only voter with the last entry is elected soon after the others belatedly detect the death', () => {
    const cluster = led(ids);
    cluster.network.drop({ from: 'a', where: ({ to }) => to !== 'b' });
    expect(failover(cluster, 300)).toEqual({ ms: 375, leader: 'b', elections: 1 });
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
