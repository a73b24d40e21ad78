import { describe, expect, it } from 'vitest';
import { Cluster } from '../harness/index.js';

/** A leader whose heartbeat responses are held back, with a round in flight for read 1. */
function withRoundInFlight() {
  const cluster = new Cluster({ voters: ['a', 'b', 'c'] });
  const a = cluster.elect('a');
  cluster.propose('x');
  cluster.network.hold({ type: 'heartbeatResponse' });
  a.read(1);
  cluster.settle();
  const first = a.replica.leadership!.round;
  return { cluster, a, laterRounds: () => a.replica.leadership!.round - first };
}

describe('a read behind a slow round', () => {
  it('starts its own round after 8 ms, and is confirmed by no earlier one', () => {
    const { cluster, a, laterRounds } = withRoundInFlight();
    a.read(2);
    cluster.advance(7);
    expect(laterRounds()).toBe(0);
    cluster.advance(1);
    expect(laterRounds()).toBe(1);
    const { term, leadership } = a.replica;
    const respond = (round: number) => {
      leadership!.progress.get('b')!.round = round;
      a.give(() => {});
      cluster.settle();
    };
    respond(leadership!.round - 1);
    expect([...a.reads.keys()]).toEqual([1]);
    respond(leadership!.round);
    expect([...a.reads.keys()]).toEqual([1, 2]);
    expect(a.replica.term).toBe(term);
  });

  it('is the only reason for an extra round', () => {
    const { cluster, laterRounds } = withRoundInFlight();
    cluster.advance(40);
    expect(laterRounds()).toBe(0);
  });

  it('starts no further round once 64 are unconfirmed', () => {
    const { cluster, a, laterRounds } = withRoundInFlight();
    for (let id = 2; id < 70; id++) {
      a.read(id);
      cluster.advance(8);
    }
    expect(laterRounds()).toBe(63);
  });
});
