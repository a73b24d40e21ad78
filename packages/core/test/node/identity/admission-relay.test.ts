import { describe, expect, it } from 'vitest';
import { recordingLogger } from '../../../../../tooling/vitest/recording-logger.ts';
import { AdmissionRelay, relaysOfRound } from '../../../src/node/identity/admission-relay.js';
import { fromB } from '../support/admission-server.js';
import { after } from '../support/clock.js';
import { placeOf, TestCluster } from '../support/cluster.js';
import { contextWith } from '../support/context.js';

type Shape = (i: number, j: number, size: number) => boolean;

/** Whether the members i < j reach each other. */
const shapes: Record<string, Shape> = {
  bridge: (i, j, size) => j <= size >> 1 || i >= size >> 1,
  ring: (i, j, size) => j - i === 1 || j - i === size - 1,
  star: (_, j, size) => j === size - 1,
};

/** Restarts all members on a network of this shape, and returns those that are admitted. */
async function admittedAfterRestart(voters: string, learners: string, isLinked: Shape) {
  await using cluster = await TestCluster.start([...voters]);
  const leader = await cluster.leader();
  for (const id of learners) {
    await cluster.start(id, { peers: [] });
    await leader.addNode(...placeOf(id), { learner: true });
  }
  const ids = [...voters, ...learners];
  const { index } = await leader.apply({ add: 1 });
  await Promise.all(ids.map((id) => cluster.node(id).waitFor(index)));
  await Promise.all(ids.map((id) => cluster.node(id).stop({ graceful: false })));
  for (const [j, id] of ids.entries()) {
    for (let i = 0; i < j; i++) if (!isLinked(i, j, ids.length)) cluster.network.cut(ids[i], id);
  }
  const lines = new Map(ids.map((id) => [id, []]));
  await Promise.all(ids.map((id) => cluster.start(id, { peers: [], logger: recordingLogger(lines.get(id)) })));
  await after(150);
  return ids.filter((id) => lines.get(id).some(({ message }) => message === 'admitted by the other members')).join('');
}

describe('members that reach only a minority directly', () => {
  const cases = Object.keys(shapes).flatMap((shape) => [5, 7].map((size) => [shape, size] as const));

  it.each(cases)('are admitted in a %s of %i voters', async (shape, size) => {
    const voters = 'abcdefg'.slice(0, size);
    expect(await admittedAfterRestart(voters, '', shapes[shape])).toBe(voters);
  });

  it('are admitted if only the last of the learners reaches the other voters', async () => {
    const isLinked: Shape = (i, j, size) => j === size - 1 || (j >= 3 && i !== 1 && i !== 2);
    expect(await admittedAfterRestart('abc', 'vwxyz', isLinked)).toBe('abcvwxyz');
  });
});

it('all voters relay at first, and then those that have responded take turns, like the learners', () => {
  const candidates = { peers: [...'bcdexyz'], learners: [...'xyz'], hasResponded: (id) => !'cy'.includes(id) };
  const relays = [1, 2, 3, 4, 5].map((round) => relaysOfRound(round, candidates).join(''));
  expect(relays).toEqual(['', 'bcdex', 'ebz', 'dex', 'bdz']);
});

describe('a relay', () => {
  function relayWith(rulings = {}) {
    const replica = { others: () => [...'bcdwxyz'], configuration: { learners: [...'wxyz'] } };
    const peerRpc = { ask: (peer, _, __, answered) => answered({ ruling: rulings[peer] ?? 'accepted' }) };
    return new AdmissionRelay(contextWith({ replica, peerRpc }));
  }

  it('asks all voters, and shares the learners among the nodes that are waiting', async () => {
    const relay = relayWith();
    const askedFor = (id) => {
      const request = { ...fromB, id, life: id };
      relay.forward(request);
      return Object.keys(relay.takeResponses(request)).join('');
    };
    expect([...'bccb'].map(askedFor)).toEqual(['cdwxyz', 'bdwx', 'bdyz', 'cdwx']);
    await after(1_000);
    expect(askedFor('c')).toBe('bdwxyz');
  });

  it('reports a response once, but repeats that the data are an old copy', () => {
    const relay = relayWith({ c: 'unsure', z: 'outdated' });
    relay.forward(fromB);
    expect(relay.takeResponses(fromB)).toMatchObject({ c: 'unsure', d: 'accepted', z: 'outdated' });
    expect(relay.takeResponses(fromB)).toEqual({ z: 'outdated' });
  });
});
