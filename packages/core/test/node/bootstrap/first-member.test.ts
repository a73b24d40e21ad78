import { RaftError } from '@raft/base';
import { describe, expect, it } from 'vitest';
import { recordingLogger } from '../../../../../tooling/vitest/recording-logger.ts';
import { after } from '../support/clock.js';
import { addressOf, placeOf, TestCluster, until } from '../support/cluster.js';
import { copyOf } from '../support/copy.js';
import { at, balanced, grown, membersOn, onPort, untilMembers, withIdOnly } from '../support/growing.js';

const join = [...'abc'].map(at);
const listening = (cluster, id, options = {}) =>
  cluster.start(id, { transport: onPort(cluster, addressOf(id)), ...options });

/** A stopped node with a total of 7, which has only run alone. */
async function trial(id: string): Promise<TestCluster> {
  const cluster = new TestCluster([], { stabilizationTimeMs: 100 });
  const node = await cluster.start(id, { peers: [addressOf(id)] });
  await node.apply({ add: 7 });
  await node.stop();
  return cluster;
}

async function expectNoWrite(node): Promise<void> {
  node.closed.catch(() => {});
  await expect(node.apply({ add: 1 }, { timeoutMs: 3_000 })).rejects.toThrow();
  expect(node.isLeader).toBe(false);
}

describe('a node that has only run alone, with join', () => {
  const own = addressOf('t');
  const electionTimeoutMaxMs = 400;

  it.each([
    ['t', 'a'],
    ['t', 'tb'],
    ['a', 'a'],
    ['a', 'ta'],
    ['a', 'tb'],
  ])('as %s, with the addresses of %s, stops for the other cluster and keeps its data', async (id, list) => {
    await using production = await grown('bc');
    await using cluster = await trial(id);
    const started = cluster.start(id, { join: [...list].map(at), transport: onPort(production, own) });
    await expect(started.then((node) => node.apply({ add: 1 }))).rejects.toMatchObject({
      code: 'RAFT_CLUSTER_MISMATCH',
      message: expect.stringContaining(`another cluster runs at ${at(list.at(-1))}`),
    });
    expect(membersOn(production.node('b'))).toBe('a,b,c');
    expect((await (await cluster.start(id)).apply({ add: 1 })).value).toBe(8);
  });

  it.each(['t', 'a'])('as %s, takes no write beside members that answer only with their id', async (id) => {
    await using production = await grown('bc');
    await using cluster = await trial(id);
    const transport = withIdOnly(onPort(production, own));
    await expectNoWrite(await cluster.start(id, { join: [at('t'), at('a')], transport }));
  });

  it('takes no write behind a load balancer that shows it mostly itself', async () => {
    await using production = await grown('bc');
    await using cluster = await trial('t');
    const transport = balanced(onPort(production, own), 'ttttttb');
    await expectNoWrite(await cluster.start('t', { join: 'balancer:1', transport }));
  });

  it('takes no write while a node at another address rejects it', async () => {
    await using production = await grown('bc', { clusterId: 'production' });
    await using cluster = await trial('t');
    const node = await cluster.start('t', { join: [at('t'), at('a')], transport: onPort(production, own) });
    await expectNoWrite(node);
    expect(node.why()).toContain(`${at('a')} has another clusterId`);
    expect(node.why()).toContain('correct the addresses in join');
  });

  it('takes no write if only its first request to a running cluster times out', async () => {
    await using production = await grown('bc');
    await using cluster = await trial('t');
    const transport = onPort(production, own);
    const identify = transport.identify.bind(transport);
    let requests = 0;
    transport.identify = async (place) => {
      if (place.port === own.port) return identify(place);
      const isFirst = requests++ === 0;
      await after(isFirst ? 5 * electionTimeoutMaxMs : electionTimeoutMaxMs / 2);
      if (isFirst) throw new RaftError('RAFT_CONNECTION_TIMEOUT', 'no handshake');
      return identify(place);
    };
    const node = await cluster.start('t', { join: [at('t'), at('a')], transport, electionTimeoutMaxMs });
    await expectNoWrite(node);
    await expect(node.closed).rejects.toMatchObject({ code: 'RAFT_CLUSTER_MISMATCH' });
  });

  it('serves with a certificate that it rejects at its own address', async () => {
    await using cluster = await trial('t');
    const transport = onPort(cluster, own);
    transport.identify = () => Promise.reject(new RaftError('RAFT_UNAUTHENTICATED', 'TLS fails'));
    const node = await cluster.start('t', { join: at('t'), transport });
    expect((await node.apply({ add: 1 })).value).toBe(8);
  });

  it('takes no write while its own address is not listed, even if nobody answers, and says so', async () => {
    await using cluster = await trial('t');
    const lines = [];
    const node = await listening(cluster, 't', { join, logger: recordingLogger(lines) });
    await expectNoWrite(node);
    expect(node.why()).toContain(`If it is the first member, add its own address, ${at('t')}, to join`);
    expect(lines.filter(({ level }) => level === 'warn')).toMatchObject([{ message: node.why().slice(0, -1) }]);
  });

  it('takes no write at the address of a member of another cluster, which dials it', async () => {
    await using production = await grown('bc');
    await production.node('c').stop({ graceful: false });
    await using cluster = await trial('c');
    const transport = onPort(production, addressOf('c'));
    await expectNoWrite(await cluster.start('c', { join: at('z'), transport }));
  });

  it('stops once the other cluster, which was down at its start, answers', async () => {
    await using production = await grown('bc');
    await production[Symbol.asyncDispose]();
    await using cluster = await trial('t');
    const node = await cluster.start('t', { join: [at('t'), at('a')], transport: onPort(production, own) });
    await node.barrier();
    await production.start('a');
    await expect(node.closed).rejects.toMatchObject({ code: 'RAFT_CLUSTER_MISMATCH' });
  });

  it('goes on serving if another that has run alone starts with the same list', async () => {
    await using cluster = await trial('a');
    await using other = await trial('b');
    const a = await listening(cluster, 'a', { join });
    await a.barrier();
    for (let i = 0; i < 5; i++) {
      const started = other.start('b', { join, transport: onPort(cluster, addressOf('b')) });
      await expect(started.then((b) => b.closed)).rejects.toMatchObject({ code: 'RAFT_CLUSTER_MISMATCH' });
      await after(37);
    }
    expect((await a.apply({ add: 1 })).value).toBe(8);
  });

  it('takes no write as a copy that lists its running original', async () => {
    await using cluster = await trial('a');
    await using copy = new TestCluster([]);
    await listening(cluster, 'a', { join });
    copy.storages.set('a', await copyOf(cluster.storages.get('a')));
    const node = await copy.start('a', { join, transport: onPort(cluster, own) });
    await expectNoWrite(node);
    expect(node.why()).toContain('Another process seems to run as a: if these data are a copy, stop this one');
  });

  it('takes no write with a copy of its data from before the cluster grew', async () => {
    await using cluster = await trial('a');
    await listening(cluster, 'a', { join });
    const old = await copyOf(cluster.storages.get('a'));
    for (const id of 'bc') await listening(cluster, id, { join });
    await untilMembers(cluster, 'b', 'a,b,c');
    await cluster.node('a').stop();
    await until(() => cluster.node('b').leader !== null && cluster.node('b').leader !== 'a');
    await cluster.node('b').removeNode('a');
    cluster.storages.set('a', old);
    await expectNoWrite(await listening(cluster, 'a', { join }));
  });
});

it('the last member of a cluster that has shrunk serves, although its join lists only removed members', async () => {
  await using cluster = await grown('bc');
  for (const id of 'bc') {
    await cluster.node('a').removeNode(id);
    await cluster.node(id).stop();
  }
  await cluster.node('a').stop();
  const a = await listening(cluster, 'a', { join: [at('b'), at('c')] });
  await a.apply({ add: 1 }, { timeoutMs: 3_000 });
  expect(a.isLeader).toBe(true);
});

describe('members that share one join list', () => {
  it.each(['abc', 'cba'])('grow from the one with data if they start as %s', async (order) => {
    await using cluster = await trial('a');
    const lines = [];
    for (const id of order) await listening(cluster, id, { join, logger: recordingLogger(lines) });
    await untilMembers(cluster, 'c', 'a,b,c');
    expect((await cluster.node('c').apply({ add: 1 })).value).toBe(8);
    await after(2_000);
    for (const node of cluster.nodes.values()) expect(node.clusterInfo().warnings).toBeUndefined();
    expect(lines.filter(({ level }) => level === 'error')).toEqual([]);
  });

  it('grow through a load balancer that has them all', async () => {
    await using cluster = await trial('a');
    for (const id of 'cba') {
      await cluster.start(id, { join: 'balancer:1', transport: balanced(onPort(cluster, addressOf(id)), 'cba') });
    }
    await untilMembers(cluster, 'c', 'a,b,c');
  });

  it('start no second cluster if the first member starts first, without its disk', async () => {
    await using cluster = await trial('a');
    for (const id of 'abc') await listening(cluster, id, { join });
    await untilMembers(cluster, 'c', 'a,b,c');
    await cluster[Symbol.asyncDispose]();
    cluster.storages.delete('a');
    await expectNoWrite(await listening(cluster, 'a', { join }));
  });

  it('say what to do if none has data', async () => {
    await using cluster = new TestCluster([]);
    for (const id of 'abc') await listening(cluster, id, { join });
    await expectNoWrite(cluster.node('a'));
    expect(cluster.node('a').why()).toContain('For a new cluster, give all the same peers instead of join');
  });
});

describe('a first member that lists only itself, and has no join', () => {
  const peers = [addressOf('a')];
  const advice = /a lists only itself in peers.*restart a with its data, and with the addresses of all members in join/;

  it('does not grow, by join or by addNode, until it has join', async () => {
    await using cluster = await trial('a');
    const a = await listening(cluster, 'a', { peers });
    const b = await listening(cluster, 'b', { join });
    await listening(cluster, 'c');
    await until(() => advice.test(b.why()));
    for (const options of [{}, { dryRun: true }, { learner: true }]) {
      await expect(a.addNode(...placeOf('c'), options)).rejects.toThrow(advice);
    }
    expect([membersOn(a), a.clusterInfo().warnings]).toEqual(['a', undefined]);
    await a.stop();
    await listening(cluster, 'a', { peers, join });
    await untilMembers(cluster, 'a', 'a,b');
  });

  it.each(['a', 'b'])(
    'in a cluster that has grown already and is led by %s, serves and says what to change',
    async (id) => {
      await using cluster = await grown('bc');
      for (const one of 'cba') {
        await cluster.node(one).stop();
        const node = await listening(cluster, one, one === 'a' ? { peers } : { join: at('a') });
        await node.apply({ add: 1 });
      }
      if (!cluster.node(id).isLeader) await cluster.node(id).transferLeadership(id);
      const d = await listening(cluster, 'd', { join });
      await after(1_000);
      expect(d.why()).toMatch(advice);
      expect(cluster.node('a').clusterInfo().warnings).toMatchObject([{ kind: 'listsOnlyItself', level: 'notice' }]);

      // The repair of a member is no growth.
      await cluster.node('c').stop({ graceful: false });
      cluster.storages.delete('c');
      await Promise.all([cluster.node(id).replaceNode('c'), after(100).then(() => listening(cluster, 'c', { join }))]);
      await untilMembers(cluster, 'a', 'a,b,c');

      await cluster.node('a').stop();
      await listening(cluster, 'a', { peers, join });
      await untilMembers(cluster, 'a', 'a,b,c,d');
      expect(cluster.node('a').clusterInfo().warnings).toBeUndefined();
    },
  );
});
