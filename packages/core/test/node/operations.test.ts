import { describe, expect, it, vi } from 'vitest';
import { standIn } from '../../../../tooling/vitest/stand-in.ts';
import { memoryTransport, silentLogger } from '../../src/index.js';
import { boundedLogger } from '../../src/util/bounded-logger.js';
import { after, clock } from './support/clock.js';
import { addressOf, placeOf, TestCluster, until } from './support/cluster.js';

const ids = ['a', 'b', 'c'];
const configurationOf = (node) => node.configuration().configuration;
const portsOf = (node) => configurationOf(node).members.map(({ port }) => port);
const peersAt = (ports) => ids.map((id, i) => ({ ...addressOf(id), port: ports[i] }));
const startAt = (cluster, id, port, peers) =>
  cluster.start(id, { peers, transport: memoryTransport({ network: cluster.network, port }) });

describe('addresses', () => {
  it('can all change at once, and the cluster forms again from the updated peers option', async () => {
    await using cluster = await TestCluster.start(ids);
    await cluster.node('a').apply({ add: 1 });
    for (const node of cluster.nodes.values()) await node.stop({ graceful: false });
    for (const [i, id] of ids.entries()) {
      await startAt(cluster, id, i + 1, peersAt([1, 2, 3]));
      await after(700);
    }
    expect((await cluster.node('c').apply({ add: 1 })).value).toBe(2);
    await until(() => portsOf(cluster.node('a')).join() === '1,2,3');
  });

  it('are updated when the only member moves', async () => {
    await using cluster = await TestCluster.start(['a']);
    await (await cluster.leader()).stop();
    const moved = await startAt(cluster, 'a', 1, [{ ...addressOf('a'), port: 1 }]);
    await until(() => portsOf(moved).join() === '1');
  });

  it('that are wildcards cause a warning', async () => {
    await using cluster = new TestCluster(ids);
    const warn = vi.fn();
    const logger = { ...silentLogger, warn, child: () => logger };
    await cluster.start('a', { logger, peers: [addressOf('a'), { ...addressOf('b'), address: '0.0.0.0' }] });
    expect(warn).toHaveBeenCalledWith({ peer: 'b' }, expect.stringContaining("cannot dial node 'b' at 0.0.0.0"));
  });

  it.each(['first start', 'restart'])('that nobody can dial are not stored (%s)', async (when) => {
    await using cluster = new TestCluster(ids);
    if (when === 'restart') {
      await (await Promise.all(ids.map((id) => cluster.start(id))))[0].barrier().then(() => cluster.node('a').stop());
    } else await Promise.all([cluster.start('b'), cluster.start('c')]);
    const node = await cluster.start('a', { peers: peersAt([7, 99, 100]) });
    await node.apply({ add: 1 });
    await after(5_000);
    expect(portsOf(node)).toEqual([98, 99, 100]);
    await expect(node.updateNode('b', '0.0.0.0')).rejects.toMatchObject({ code: 'RAFT_INVALID_PEER' });
    await expect(node.addNode('d', '::', 1)).rejects.toMatchObject({ code: 'RAFT_INVALID_PEER' });
  });
});

describe('a member whose disk is lost', () => {
  async function withWiped(memberIds) {
    const cluster = await TestCluster.start(memberIds, { stabilizationTimeMs: 0 });
    await cluster.node('b').apply({ add: 1 });
    await cluster.node('a').transferLeadership('a');
    await cluster.node('b').stop();
    cluster.storages.delete('b');
    const wiped = await cluster.start('b');
    await until(() => wiped.state === 'failed');
    await wiped.stop();
    return cluster;
  }

  it('cannot be added again, and is replaced in one step', async () => {
    await using cluster = await withWiped(ids);
    const node = cluster.node('c');
    expect(cluster.node('b').failure.message).toContain("replaceNode('b')");
    await expect(node.addNode(...placeOf('b'))).rejects.toMatchObject({ code: 'RAFT_IDENTITY_CONFLICT', fatal: false });
    await Promise.all([node.replaceNode('b'), after(500).then(() => cluster.start('b'))]);
    expect(configurationOf(cluster.node('a')).voters).toEqual(ids);
    expect((await cluster.node('b').read('total')).value).toBe(1);
  });

  it('makes why() advise recoverCluster() if there is no quorum without it', async () => {
    await using cluster = await withWiped(['a', 'b']);
    await after(2_000);
    expect(cluster.node('a').why()).toMatch(/b \(memory:99\).*recoverCluster\(\)/);
    expect(cluster.node('a').why()).not.toContain('wait');
  });
});

it('adding a node that is lost after its answer fails within seconds, and the node is still promoted once it starts', async () => {
  await using cluster = await TestCluster.start(['a'], { stabilizationTimeMs: 0 });
  const node = await cluster.leader();
  const startedAt = clock.now();
  const answering = await standIn(cluster.network, addressOf('b'));
  const added = node.addNode(...placeOf('b')).catch((error) => error);
  await until(() => configurationOf(node).learners.includes('b'));
  await answering[Symbol.asyncDispose]();
  expect(await added).toMatchObject({
    code: 'RAFT_CATCH_UP_TIMEOUT',
    message: expect.stringContaining('cannot be reached at memory:99 (no node listens at that address)'),
    details: { reached: false },
  });
  expect(clock.now() - startedAt).toBeLessThan(6_000);
  await cluster.start('b', { peers: [] });
  await until(() => configurationOf(node).voters.length === 2);
});

it('a dry run of a membership change runs the checks, and changes nothing', async () => {
  await using cluster = await TestCluster.start(ids);
  await cluster.node('a').transferLeadership('a');
  const node = cluster.node('b');
  const { index } = node.configuration();
  await cluster.node('c').stop();
  await cluster.start('d', { peers: [] });
  await after(500);
  const dryRun = { dryRun: true };
  const results = await Promise.allSettled([
    node.addNode(...placeOf('d'), dryRun),
    node.removeNode('c', dryRun),
    node.replaceNode('c', undefined, undefined, dryRun),
    node.updateNode('c', 'elsewhere', 1, dryRun),
    node.replaceNodes({ add: [addressOf('d')], remove: ['c'] }, dryRun),
    node.removeNode('b', dryRun),
    node.demoteNode('x', dryRun),
    node.addNode('c', 'elsewhere', 1, dryRun),
  ]);
  expect(results.map(({ value, reason }) => value?.index ?? reason.code)).toEqual([
    ...Array(5).fill(index),
    'RAFT_UNSAFE_MEMBERSHIP',
    'RAFT_NODE_NOT_FOUND',
    'RAFT_PEER_EXISTS',
  ]);
  expect(cluster.node('a').configuration().index).toBe(index);
});

describe('logging', () => {
  it('gives no warning during a healthy start and restart', async () => {
    const logger = { ...silentLogger, warn: vi.fn(), error: vi.fn(), child: () => logger };
    await using cluster = await TestCluster.start(ids, { logger });
    await after(1_000);
    await (await cluster.follower()).stop();
    await cluster.start(ids.find((id) => cluster.node(id).state === 'stopped'));
    await after(1_000);
    expect([...logger.warn.mock.calls, ...logger.error.mock.calls]).toEqual([]);
    expect(ids.map((id) => cluster.node(id).health().status)).toEqual(['healthy', 'healthy', 'healthy']);
  });

  it('does not stop the node if the logger throws', async () => {
    const fail = () => {
      throw new Error('ENOSPC');
    };
    const logger = { trace: fail, debug: fail, info: fail, warn: fail, error: fail, child: () => logger };
    await using cluster = await TestCluster.start(ids, { logger });
    expect((await cluster.node('b').apply({ add: 1 })).value).toBe(1);
  });

  it('limits the number of lines, and reports how many were dropped', async () => {
    const sink = { ...silentLogger, warn: vi.fn(), child: () => sink };
    const logger = boundedLogger(sink, clock);
    for (let n = 0; n < 1_000; n++) logger.child({ n }).warn({}, 'a stranger was rejected');
    expect(sink.warn).toHaveBeenCalledTimes(20);
    for (let n = 0; n < 1_000; n++) logger.warn({}, `stranger ${n} was rejected`);
    expect(sink.warn).toHaveBeenCalledTimes(200);
    await after(10_000);
    logger.warn({}, 'later');
    expect(sink.warn).toHaveBeenLastCalledWith({ droppedLines: 1_800 }, 'later');
  });
});

it('dead-server cleanup waits long enough for a reboot, and keeps three voters', { tags: ['variant'] }, async () => {
  const timing = {
    heartbeatIntervalMs: 10_000,
    electionTimeoutMinMs: 30_000,
    electionTimeoutMaxMs: 60_000,
    healthCheckIntervalMs: 0,
  };
  await using cluster = await TestCluster.start([...ids, 'd', 'e'], { deadServerCleanup: true, ...timing });
  const node = await cluster.leader();
  await cluster.node('d').stop();
  await cluster.node('e').stop();
  await after(20 * 60_000);
  expect(configurationOf(node).voters).toHaveLength(5);
  await after(15 * 60_000);
  await cluster.node('c').stop();
  await after(60 * 60_000);
  expect(configurationOf(node).voters).toEqual(ids);
});
