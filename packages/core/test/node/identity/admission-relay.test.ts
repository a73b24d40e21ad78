import { describe, expect, it } from 'vitest';
import { recordingLogger } from '../../../../../tooling/vitest/recording-logger.ts';
import { AdmissionRelay } from '../../../src/node/identity/admission-relay.js';
import { fromB } from '../support/admission-server.js';
import { after } from '../support/clock.js';
import { placeOf, TestCluster } from '../support/cluster.js';
import { contextWith } from '../support/context.js';
import { copyOf } from '../support/copy.js';

type Shape = (i: number, j: number, size: number) => boolean;

/** Whether the members i < j reach each other. */
const shapes: Record<string, Shape> = {
  bridge: (i, j, size) => j <= size >> 1 || i >= size >> 1,
  ring: (i, j, size) => j - i === 1 || j - i === size - 1,
  star: (_, j, size) => j === size - 1,
};

async function clusterOf(voters: string, learners: string) {
  const cluster = await TestCluster.start([...voters]);
  const leader = await cluster.leader();
  for (const id of learners) {
    await cluster.start(id, { peers: [] });
    await leader.addNode(...placeOf(id), { learner: true });
  }
  const { index } = await leader.apply({ add: 1 });
  await Promise.all([...cluster.nodes.values()].map((node) => node.waitFor(index)));
  return cluster;
}

/** Restarts all members on a network of this shape, and returns those that are admitted. */
async function admittedAfterRestart(voters: string, learners: string, isLinked: Shape) {
  await using cluster = await clusterOf(voters, learners);
  const ids = [...voters, ...learners];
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

describe('a relay', () => {
  /** a to d are voters, and w to z learners. */
  function relayOn(self: string, rulings = {}, learners = [...'wxyz']) {
    const others = () => [...'abcdwxyz'.replace(self, '')];
    const replica = { id: self, others, configuration: { learners } };
    let asked = '';
    const ask = (peer, _, __, answered) => {
      asked += peer;
      answered({ ruling: rulings[peer] ?? 'accepted' });
    };
    const relay = new AdmissionRelay(contextWith({ replica, peerRpc: { ask } }));
    return (id: string) => {
      const request = { ...fromB, id, life: id };
      asked = '';
      relay.forward(request);
      return { asked, responses: relay.takeResponses(request) };
    };
  }

  it('serves voters at every request, and waiting learners in turn', async () => {
    const request = relayOn('z');
    const served = (ids: string) => [...ids].filter((id) => request(id).asked.length === 6).join('');
    expect(Array(6).fill('abwxy').map(served)).toEqual(['abw', 'abwx', 'aby', 'ab', 'abwx', 'aby']);
    await after(1_000);
    expect(Array(3).fill('ay').map(served)).toEqual(['ay', 'ay', 'ay']);
  });

  it('serves a waiting learner at every request once it knows of its promotion', () => {
    const learners = [...'wxyz'];
    const request = relayOn('z', {}, learners);
    for (const id of 'wxy') request(id);
    learners.shift();
    expect([...'www'].map((id) => request(id).asked)).toEqual(Array(3).fill('abcdxy'));
  });

  it('that is a voter always asks the voters', () => {
    const request = relayOn('a');
    expect([...'wx'].map((id) => request(id).asked)).toEqual(['bcdxyz', 'bcd']);
  });

  it('stops reporting a response that it does not renew, unless the data are an old copy', () => {
    const request = relayOn('z', { c: 'unsure', d: 'outdated' });
    for (const id of 'wxyw') request(id);
    expect(request('w').responses).toMatchObject({ c: 'unsure', d: 'outdated' });
    expect(request('w').responses).toEqual({ d: 'outdated' });
  });
});

it('an old copy of a voter is rejected although only one learner reaches the member that knows better', async () => {
  await using cluster = await clusterOf('abc', 'wxyz');
  const stop = (ids: string) => Promise.all([...ids].map((id) => cluster.node(id).stop({ graceful: false })));
  const copy = await copyOf(cluster.storages.get('a'));
  await stop('acwxyz');
  await (await cluster.start('a')).apply({ add: 1 });
  await stop('a');
  cluster.storages.set('a', copy);
  for (const id of 'acwxy') cluster.network.cut('b', id);
  await Promise.all([...'cwxyza'].map((id) => cluster.start(id, { peers: [] })));
  await expect(Promise.race([cluster.node('a').closed, after(60)])).rejects.toThrow('are an old copy');
});
