import { describe, expect, it } from 'vitest';
import { memoryStorage, RaftNode } from '../../../src/index.js';
import { after, clock } from '../support/clock.js';
import { addressOf, placeOf, TestCluster, until } from '../support/cluster.js';
import { at, grown, onPort, untilMembers } from '../support/growing.js';

async function backupOf(node) {
  const chunks = [];
  for await (const chunk of node.backup()) chunks.push(Buffer.from(chunk));
  return chunks;
}

async function restore(cluster, backup, nodeId, options = {}) {
  const storage = memoryStorage();
  const bytes = (async function* () {
    yield* backup;
  })();
  await RaftNode.restore(bytes, storage, { nodeId, clock, ...options });
  cluster.storages.set(nodeId, storage);
}

/** A stopped cluster of three, in which each member has the same backup restored. */
async function restored(joiners = 'bc', first = 'a', optionsOf = () => ({})) {
  const cluster = await grown(joiners, {}, first);
  const backup = await backupOf(cluster.node(first));
  await cluster[Symbol.asyncDispose]();
  for (const id of first + joiners) await restore(cluster, backup, id, optionsOf(id));
  return cluster;
}

const listening = (cluster, id, options = {}) =>
  cluster.start(id, { transport: onPort(cluster, addressOf(id)), ...options });
const asFirst = (cluster, id) => listening(cluster, id, { peers: [addressOf(id)] });
const leadersOf = (cluster) => [...cluster.nodes.values()].filter((node) => node.isLeader).map((node) => node.nodeId);

describe('an empty node whose peers list only itself', () => {
  it('bootstraps at once within a process, and after one round of redials on a port', async () => {
    await using cluster = new TestCluster([]);
    const start = clock.now();
    await (await cluster.start('a', { peers: [addressOf('a')] })).barrier();
    expect(clock.now() - start).toBeLessThan(50);
    const z = await asFirst(cluster, 'z');
    expect(z.why()).toContain('is checking that no existing cluster dials it');
    await cluster.start('y', { join: at('z') });
    await z.barrier();
    expect(clock.now() - start).toBeLessThan(300);
  });

  it.each([
    ['bc', 0],
    ['bc', 777],
    ['b', 0],
    ['b', 777],
  ])('takes no write while %s, which joined it before it lost its disk %i ms ago, still run', async (others, ms) => {
    await using cluster = await grown(others);
    await cluster.node('a').stop({ graceful: false });
    cluster.storages.delete('a');
    await after(ms);
    const wiped = await asFirst(cluster, 'a');
    wiped.closed.catch(() => {});
    await expect(wiped.apply({ add: 1 }, { timeoutMs: 2_000 })).rejects.toThrow();
    expect(wiped.why()).toContain("replaceNode('a')");
  });

  it.each([
    ['removed', (cluster) => cluster.node('b').removeNode('a')],
    [
      'left out by a recovery',
      async (cluster) => {
        await cluster[Symbol.asyncDispose]();
        await RaftNode.recoverCluster({ storage: cluster.storages.get('b'), nodeId: 'b', clock });
        await listening(cluster, 'b', { join: at('a') });
      },
    ],
  ])('takes no write after it was %s, while a member has its address in join', async (_, leaveOut) => {
    await using cluster = await grown('bc');
    await cluster.node('a').stop({ graceful: false });
    cluster.storages.delete('a');
    await leaveOut(cluster);
    await after(3_000);
    const wiped = await asFirst(cluster, 'a');
    await after(3_000);
    expect(wiped.why()).toContain('does not bootstrap a cluster');
    await cluster.node('b').addNode(...placeOf('a'));
    expect((await wiped.apply({ add: 1 })).value).toBe(101);
  });

  it('takes its old place once it is replaced', async () => {
    await using cluster = await grown('bc');
    await cluster.node('a').stop({ graceful: false });
    cluster.storages.delete('a');
    await until(() => leadersOf(cluster).length === 1);
    const replaced = cluster.node('b').replaceNode('a');
    await asFirst(cluster, 'a');
    await replaced;
    expect((await cluster.node('a').apply({ add: 1 })).value).toBe(101);
  });
});

describe('after a restore on every member', () => {
  it('none leads without peers, until an operator adds the others on one', async () => {
    await using cluster = await restored();
    const [a] = await Promise.all([...'abc'].map((id) => listening(cluster, id)));
    await after(3_000);
    expect(leadersOf(cluster)).toEqual([]);
    expect(a.why()).toMatch(/give it join .* If no member has peers, restore one member with the option alone/);
    expect(a.why()).toContain('Beside join, peers that list only the member itself count as none');
    for (const id of 'bc') await a.addNode(...placeOf(id));
    expect((await cluster.node('c').apply({ add: 1 })).value).toBe(101);
  });

  it.each(['zbc', 'bcz', 'czb'])('those with join follow the one with peers, if they start as %s', async (order) => {
    await using cluster = await restored('bc', 'z');
    for (const id of order) {
      await (id === 'z' ? asFirst(cluster, id) : listening(cluster, id, { join: at('z') }));
      await after(500);
      expect(leadersOf(cluster).filter((leader) => leader !== 'z')).toEqual([]);
    }
    await untilMembers(cluster, 'c', 'b,c,z');
    expect((await cluster.node('c').apply({ add: 1 })).value).toBe(101);
  });

  it('the one with peers follows one that was restored alone', async () => {
    await using cluster = await restored('bc', 'a', (id) => ({ alone: id === 'b' }));
    await listening(cluster, 'b', { join: at('a') });
    await after(1_000);
    await Promise.all([asFirst(cluster, 'a'), listening(cluster, 'c', { join: at('a') })]);
    for (const id of 'ab') await untilMembers(cluster, id, 'a,b,c');
  });

  it('members that all have join wait', async () => {
    await using cluster = await restored();
    const [a] = await Promise.all([...'abc'].map((id) => listening(cluster, id, { join: [...'abc'].map(at) })));
    await after(3_000);
    expect(leadersOf(cluster)).toEqual([]);
    expect(a.why()).toContain(
      'If no member has peers, restore one member with the option alone: stop the one that comes first in join, move its data aside',
    );
  });

  it('they follow the one that was restored alone', async () => {
    await using cluster = await restored('bc', 'a', (id) => ({ alone: id === 'b' }));
    await Promise.all([...'abc'].map((id) => listening(cluster, id, { join: [...'abc'].map(at) })));
    await untilMembers(cluster, 'a', 'a,b,c');
    expect((await cluster.node('a').apply({ add: 1 })).value).toBe(101);
  });
});

it('a restored node does not take one that is still joining for another cluster', async () => {
  await using cluster = await restored('bc', 'a', (id) => ({ alone: id === 'a' }));
  await listening(cluster, 'a');
  // It hears from its leader, and never gets the configuration.
  const inner = onPort(cluster, addressOf('c'));
  const start = (context) =>
    inner.start({
      ...context,
      onMessage: (from, message) => /^(append|snapshot)/.test(message.type) || context.onMessage(from, message),
    });
  const c = await cluster.start('c', { join: at('a'), transport: { ...inner, start } });
  const b = await listening(cluster, 'b', { join: at('c') });
  await after(2_000);
  expect(c.leader).toBe('a');
  expect(b.why()).toContain('is c, which was restored, and has no cluster yet');
});

it('an empty first member starts no cluster while restored members wait to join it', async () => {
  await using cluster = await restored();
  const backedUp = cluster.storages.get('a');
  cluster.storages.delete('a');
  await Promise.all([...'bc'].map((id) => listening(cluster, id, { join: at('a') })));
  const empty = await asFirst(cluster, 'a');
  await expect(empty.apply({ add: 1 }, { timeoutMs: 3_000 })).rejects.toThrow();
  expect(empty.why()).toContain('restore the same backup on it');
  await empty.stop();
  cluster.storages.set('a', backedUp);
  await asFirst(cluster, 'a');
  await untilMembers(cluster, 'c', 'a,b,c');
  expect((await cluster.node('c').apply({ add: 1 })).value).toBe(101);
});

it('the backup of a lone member starts without peers', async () => {
  await using cluster = await restored('');
  expect((await (await listening(cluster, 'a')).apply({ add: 1 })).value).toBe(101);
});

it.each([
  ['bc', true],
  ['bc', false],
  ['b', false],
])('a restored first member starts no cluster while %s run; backup from before they joined: %s', async (ids, isOld) => {
  await using cluster = await grown('');
  const old = await backupOf(cluster.node('a'));
  await Promise.all([...ids].map((id) => cluster.start(id, { join: at('a') })));
  await untilMembers(cluster, 'a', ['a', ...ids].join());
  const backup = isOld ? old : await backupOf(cluster.node('a'));
  await cluster.node('a').stop({ graceful: false });
  await restore(cluster, backup, 'a');
  const a = await asFirst(cluster, 'a');
  await after(3_000);
  expect(a.isLeader).toBe(false);
  expect(a.why()).toContain('cannot start, because another cluster is running on');
  for (const id of ids) await cluster.node(id).stop({ graceful: false });
  expect((await a.apply({ add: 1 })).value).toBe(101);
});
