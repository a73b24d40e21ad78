import { describe, expect, it } from 'vitest';
import { appendResponse, Cluster, configurationEntry, logOf, type Sent, Solo } from '../harness/index.js';

const shape = { voters: ['a', 'b', 'c'], learners: ['d'] };

function receivers(sent: readonly Sent[], type = 'appendRequest'): string {
  return [...new Set(sent.filter(({ message }) => message.type === type).map(({ to }) => to))].join('');
}

describe('a new leader', () => {
  it('sends a learner only heartbeats until an entry of its term is committed, and entries at once afterwards', () => {
    const solo = new Solo(shape);
    const sent = [...solo.lead('b'), ...solo.tick()];
    expect([receivers(sent), receivers(sent, 'heartbeatRequest')]).toEqual(['bc', 'bcd']);
    expect(receivers(solo.receive('b', appendResponse({ index: 2 })))).toContain('d');
  });

  it('serves both sets of a joint configuration first: a voter that is demoted, and a learner that is promoted', () => {
    const joint = configurationEntry({ voters: ['a', 'b', 'd'], oldVoters: ['a', 'b', 'c'], learners: ['c', 'e'] });
    const solo = new Solo({ log: logOf([1, 1], { ...shape, learners: ['d', 'e'] }, { 2: joint }) });
    expect(receivers(solo.lead('b'))).toBe('bcd');
  });

  it('holds back a snapshot too', () => {
    const cluster = new Cluster(shape);
    cluster.isolate('d');
    cluster.elect('a');
    cluster.propose('x');
    cluster.advance(300);
    cluster.node('b').takeSnapshot();
    cluster.node('a').crash();
    cluster.rejoin('d');
    const restore = cluster.network.drop({ from: 'c', type: 'appendResponse' });
    cluster.elect('b');
    cluster.advance(600);
    expect(cluster.network.count({ type: 'snapshotRequest' })).toBe(0);
    restore();
    cluster.advance(600);
    expect(cluster.node('d').applied).toEqual(['x']);
  });
});

it('a majority elects a leader after one was cut off while it promoted a learner, and its successor died', () => {
  const cluster = new Cluster(shape);
  const a = cluster.elect('a');
  cluster.isolate('a');
  a.proposeEntries([configurationEntry({ voters: ['a', 'b', 'c', 'd'], oldVoters: shape.voters })]);
  cluster.network.drop({ from: 'b', to: 'c', type: 'appendRequest' });
  cluster.elect('b').crash();
  cluster.advance(3_000);
  cluster.rejoin('a');
  expect(cluster.advanceUntil(() => cluster.leader !== undefined, 30_000)).toBe(true);
  cluster.propose('x');
  expect(cluster.leader.applied).toEqual(['x']);
});
