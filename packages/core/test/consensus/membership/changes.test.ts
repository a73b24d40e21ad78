import { describe, expect, it } from 'vitest';
import {
  appendResponse,
  Cluster,
  configurationOf,
  defaultOptions,
  type SimNode,
  Solo,
  type TestOptions,
} from '../harness/index.js';

const voters = ['a', 'b', 'c'];
const timeout = defaultOptions.electionTimeoutMaxMs;

function change(leader: SimNode, voters: readonly string[]): ReturnType<SimNode['replica']['changeMembership']> {
  const { members } = configurationOf({ voters });
  return leader.give((replica, time) => replica.changeMembership({ members, voters, learners: [] }, time));
}

it("a readmitted member's new incarnation is not credited with the acknowledgements of its old one", () => {
  const cluster = new Cluster({ voters });
  const a = cluster.elect('a');
  cluster.propose('x');
  cluster.settle();
  const { progress } = a.replica.leadership!;
  expect(progress.get('c')!.match).toBeGreaterThan(0);
  progress.get('c')!.life = 'old.1.x';
  const { members } = a.replica.configuration;
  const anew = members.map((member) => (member.id === 'c' ? { ...member, incarnation: 'new' } : member));
  a.give((replica, time) => replica.changeMembership({ members: anew, voters: ['a', 'b'], learners: ['c'] }, time));
  expect(progress.get('c')!.match).toBe(0);
  expect(a.replica.leadership!.incarnationOf('c')).toBeUndefined();
});

describe('a leader that removes itself while callers write', () => {
  /** The change is committed, and an entry after it is on no other node. */
  function leaving(): { readonly solo: Solo; readonly acknowledge: (...ids: string[]) => string[] } {
    const solo = new Solo();
    solo.lead('b');
    const acknowledge = (...ids: string[]): string[] => {
      const index = solo.replica.log.lastIndex;
      const sent = ids.flatMap((id) => solo.receive(id, appendResponse({ index })));
      return [...sent, ...solo.syncAll()]
        .filter(({ message }) => message.type === 'timeoutNowRequest')
        .map(({ to }) => to);
    };
    acknowledge('b', 'c');
    const { members } = configurationOf({ voters: ['b', 'c'] });
    solo.give((replica, time) => replica.changeMembership({ members, voters: ['b', 'c'], learners: [] }, time));
    solo.syncAll();
    acknowledge('b', 'c');
    const { lastIndex: index } = solo.replica.log;
    expect(solo.propose('last words')).toMatchObject({ accepted: true });
    for (const id of ['b', 'c']) solo.receive(id, appendResponse({ index }));
    expect(solo.replica.commit).toBe(index);
    return { solo, acknowledge };
  }

  it('transfers leadership to a voter with the complete log', () => {
    const { solo, acknowledge } = leaving();
    expect(solo.replica.role).toBe('leader');
    expect(solo.propose('too late')).toEqual({ accepted: false, reason: 'transferring' });
    // The next change is redirected to the successor.
    const { replica } = solo;
    expect(replica.changeMembership(replica.configuration, replica.time)).toEqual({
      accepted: false,
      reason: 'notLeader',
    });
    expect(acknowledge('c')).toEqual(['c']);
    expect(solo.replica.role).toBe('follower');
  });

  it('steps down after an election timeout, even if no other voter has taken over', () => {
    const { solo } = leaving();
    solo.now += defaultOptions.electionTimeoutMinMs;
    expect(solo.replica.deadline).toBeLessThanOrEqual(solo.now);
    solo.tick();
    expect(solo.replica.role).toBe('follower');
  });
});

describe('safety of membership changes', () => {
  it('a leader rejects a change until it has committed an entry of its own term', () => {
    const solo = new Solo();
    solo.lead('b');
    const { members } = configurationOf({ voters: ['a', 'b'] });
    const target = { members, voters: ['a', 'b'], learners: [] };
    const ask = () => solo.replica.changeMembership(target, solo.time);
    expect(ask()).toEqual({ accepted: false, reason: 'notReady' });
    const { lastIndex } = solo.replica.log;
    solo.receive('b', {
      type: 'appendResponse',
      term: 2,
      round: 0,
      accepted: true,
      index: lastIndex,
      hintIndex: 0,
      hintTerm: 0,
    });
    expect(ask()).toMatchObject({ accepted: true });
  });

  it('an entry that adds voters commits only with their acknowledgements', () => {
    const cluster = new Cluster({ voters: ['a'], learners: ['b', 'c'] });
    const a = cluster.elect('a');
    cluster.propose('before');
    const restore = cluster.network.drop({ type: 'appendResponse' });
    const outcome = change(a, voters);
    cluster.settle();
    expect(a.disk.lastIndex).toBe(a.lastIndex);
    expect(outcome).toMatchObject({ accepted: true, index: a.commit + 1 });
    a.propose('after');
    cluster.settle();
    expect(a.applied).toEqual(['before']);
    restore();
    cluster.advance(timeout);
    for (const node of cluster.up) expect(node.applied).toEqual(['before', 'after']);
    expect(a.replica.configuration).toMatchObject({ voters, oldVoters: null });
  });
});

const protections: Readonly<Record<string, TestOptions>> = {
  'with pre-vote': {},
  'without pre-vote': { preVote: false },
  'without anything that protects a leader': { preVote: false, checkQuorum: false, leaderStickinessMs: 0 },
};

describe('a removed node that keeps campaigning', { tags: ['variant'] }, () => {
  it.each(Object.entries(protections))('does not disturb the cluster for 1,000 timeouts: %s', (_name, options) => {
    const cluster = new Cluster({ voters: [...voters, 'd'], options });
    const a = cluster.elect('a');
    // Node d comes back after the leader has given up telling it of its removal.
    cluster.isolate('d');
    expect(change(a, voters).accepted).toBe(true);
    cluster.advance(60_000);
    cluster.rejoin('d');
    const { term } = a;
    let asked = 0;
    for (let i = 0; i < 1_000; i++) {
      cluster.advance(timeout);
      asked += cluster.network.count({ from: 'd', type: 'voteRequest' });
      cluster.network.sent.length = 0;
    }
    expect(asked).toBeGreaterThanOrEqual(3_000);
    expect(cluster.leader?.status).toMatchObject({ id: 'a', term });
    cluster.propose('still here');
    for (const id of voters) expect(cluster.node(id).applied).toEqual(['still here']);
  });
});
