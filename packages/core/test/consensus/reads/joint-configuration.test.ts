import { describe, expect, it } from 'vitest';
import { Cluster, configurationEntry, defaultOptions } from '../harness/index.js';

describe.each([
  ['old', ['b', 'c']],
  ['new', ['d', 'e']],
])('a leader in a joint configuration that does not hear the %s voters', (_, silent) => {
  function start(learners: string[] = []) {
    const cluster = new Cluster({ voters: ['a', 'b', 'c'], learners: ['d', 'e', ...learners] });
    const a = cluster.elect('a');
    cluster.propose('x');
    // The joint entry stays uncommitted, so the leader cannot go on to the new voters alone.
    cluster.network.hold({ type: 'appendResponse' });
    const holds = silent.map((from) => cluster.network.hold({ from }));
    const joint = configurationEntry({ voters: ['a', 'd', 'e'], oldVoters: ['a', 'b', 'c'], learners });
    a.give((replica, time) => replica.propose([joint], time));
    cluster.settle();
    expect(a.replica.configuration.oldVoters).toEqual(['a', 'b', 'c']);
    const heartbeats = () => cluster.advance(2 * defaultOptions.heartbeatIntervalMs);
    return { cluster, a, heartbeats, hearOne: holds[0] };
  }

  it('confirms no read', () => {
    const { a, heartbeats, hearOne } = start();
    a.read(1);
    heartbeats();
    expect(a.reads.size).toBe(0);
    hearOne();
    heartbeats();
    expect(a.reads.get(1)).toBe(3);
  });

  it('confirms a read without waiting for a periodic heartbeat once it hears one of them', () => {
    // With a learner, a round for reads goes only to the voters.
    const { cluster, a, hearOne } = start(['f']);
    hearOne();
    a.read(1);
    cluster.settle();
    expect(a.reads.get(1)).toBe(3);
  });

  it('does not extend its lease', () => {
    const { a, heartbeats, hearOne } = start();
    const before = a.replica.leaseUntil;
    heartbeats();
    expect(a.replica.leaseUntil).toBe(before);
    hearOne();
    heartbeats();
    expect(a.replica.leaseUntil).toBeGreaterThan(before);
  });
});
