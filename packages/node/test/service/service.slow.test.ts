import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import { lock } from '@raft/coordination';
import { isNotLeaderError, RaftNode } from '@raft/core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { freePorts } from '../../../../tooling/processes/ports.mjs';
import { block, newFolder, quiet, recordingLogger } from '../../../../tooling/vitest/member-setting.ts';
import * as middleware from '../../../middleware/src/index.ts';
import { joinCluster } from '../../src/index.ts';
import { listenIn } from '../../src/local/address.ts';
import { FramedSocket } from '../../src/local/socket.ts';
import { createTestCluster } from '../../src/testing/index.ts';

async function isListening(port) {
  const socket = connect(port, '127.0.0.1');
  const [{ status }] = await Promise.allSettled([once(socket, 'connect')]);
  socket.destroy();
  return status === 'fulfilled';
}

async function through(rule, method = 'GET') {
  const headers = new Headers();
  const response = await rule(new Request('http://localhost/users', { method }), { onResponse: (set) => set(headers) });
  return { response, headers };
}

describe.each(['member', 'sharer', 'endpoints', 'test cluster'])('the service API of the shape %s', (shape) => {
  let owner;
  let cluster;
  beforeAll(async () => {
    const dir = newFolder();
    const [adminPort] = await freePorts(1);
    if (shape === 'test cluster') owner = await createTestCluster();
    else owner = await joinCluster({ dir, config: quiet, ...(shape === 'endpoints' && { adminPort }) });
    const options = { sharer: { dir, config: quiet }, endpoints: { endpoints: `127.0.0.1:${adminPort}` } }[shape];
    cluster = options ? await joinCluster(options) : owner;
  }, 60_000);
  afterAll(() => owner.stop());

  it('reports on the cluster', async () => {
    const { clusterInfo, stats, health, healthCheck, why, metrics, barrier } = cluster;
    expect(cluster).toMatchObject({ leader: cluster.nodeId, isLeader: shape !== 'endpoints', state: 'running' });
    expect(await clusterInfo()).toMatchObject({ term: cluster.term, totalNodes: 1, hasQuorum: true });
    const index = await barrier();
    expect((await stats()).lastApplied).toBeGreaterThanOrEqual(index);
    expect((await healthCheck()).checks.length).toBeGreaterThan(0);
    expect(await health()).toMatchObject({ hasQuorum: true });
    expect(await why()).toContain('leader');
    expect(await metrics()).toMatch(/raft_is_leader.* 1/);
  });

  it('takes a snapshot, and delivers snapshot.completed to both a listener and the events() iterator', async () => {
    const heard = new Promise((resolve) => cluster.once('snapshot.completed', resolve));
    const events = cluster.events();
    const { index } = await cluster.snapshot();
    expect(await heard).toMatchObject({ data: { index } });
    for await (const { type } of events) if (type === 'snapshot.completed') break;
  });

  it('streams a backup of several chunks', async () => {
    for (let i = 0; i < 8; i++) await cluster.kv.set(`large/${i}`, randomBytes(200_000).toString('hex'));
    expect((await RaftNode.verifyBackup(cluster.backup())).bytes).toBeGreaterThan(1_500_000);
  });

  it('is accepted by the middleware', async () => {
    const { compose, consensusHeaders, consistency, requireQuorum } = middleware;
    const index = await cluster.barrier();
    const { response, headers } = await through(
      compose(requireQuorum(cluster), consistency(cluster, 'strong'), consensusHeaders(cluster)),
    );
    expect(response).toBeUndefined();
    expect(Number(headers.get('x-consensus-index'))).toBeGreaterThanOrEqual(index);
  });

  it('is no longer the leader after stop', async () => {
    await cluster.stop();
    expect(cluster).toMatchObject({ isLeader: false, state: 'stopped' });
    await expect(cluster.snapshot()).rejects.toMatchObject({ code: 'RAFT_STOPPED' });
  });
});

describe("Forge's usage examples", async () => {
  const ports = await freePorts(6);
  const ids = ['a', 'b', 'c'];
  const logger = recordingLogger();
  const options = ids.map((id, i) => ({
    id,
    logger,
    dir: newFolder(),
    peers: ids.slice(0, Math.max(2, i + 1)).map((peer, at) => ({ id: peer, address: '127.0.0.1', port: ports[at] })),
    adminPort: ports[3 + i],
    config: {
      cluster_id: 'my-cluster',
      app_url: `http://${id}.example`,
      raft: {
        heartbeat_interval: '150ms',
        election_timeout_min: '2s',
        election_timeout_max: '3s',
        snapshot_threshold: 1_000,
      },
      observability: { metrics: { names: 'go' } },
    },
  }));
  const admin = `http://127.0.0.1:${ports[3]}/consensus`;
  let a;
  let b;
  let c;
  beforeAll(async () => {
    [a, b] = await Promise.all(options.slice(0, 2).map((one) => joinCluster(one)));
    await b.transferLeadership('a');
    await a.barrier();
  }, 60_000);
  afterAll(() => Promise.all([a, b, c].map((one) => one?.stop({ graceful: false }))));

  it('leader election and roles', () => {
    expect(a).toMatchObject({ role: 'leader', clusterId: 'my-cluster' });
    expect(b).toMatchObject({ isLeader: false, role: 'follower', leader: 'a', term: a.term });
  });

  it('applying commands and reading', async () => {
    await a.kv.set('user:123', 'Alice', { timeoutMs: 5_000 });
    await expect(b.stepDown()).rejects.toSatisfy(isNotLeaderError);
    expect(await b.kv.get('user:123')).toMatchObject({ value: 'Alice' });
  });

  it('middleware', async () => {
    const { requireLeader, readOnlyRouting, addLeaderHeader } = middleware;
    expect((await through(requireLeader(a))).response).toBeUndefined();
    expect((await through(readOnlyRouting(b))).response).toBeUndefined();
    expect((await through(readOnlyRouting(b), 'POST')).response.status).toBe(503);
    expect((await through(addLeaderHeader(b))).headers.get('x-consensus-leader-id')).toBe('a');
    const location = async () =>
      (await through(requireLeader(b, { mode: 'redirect' }))).response.headers.get('location');
    await expect.poll(location).toBe('http://a.example/users');
  });

  it('the admin API and monitoring', async () => {
    for (const path of ['health', 'status', 'nodes', 'leader', 'metrics']) {
      expect((await fetch(`${admin}/${path}`)).status).toBe(200);
    }
    expect((await fetch(`${admin}/snapshot`, { method: 'POST' })).status).toBe(200);
    expect(await a.metrics()).toContain('forge_consensus_cluster_size');
  });

  it('updating the configuration', async () => {
    expect(await a.updateConfig({ snapshotThreshold: 2_000 })).toHaveProperty('snapshotThreshold');
  });

  it('leadership transfer, also through endpoints', async () => {
    await using client = await joinCluster({ endpoints: admin });
    const leaders = [];
    client.on('leader.elected', ({ data }) => leaders.push(data.leaderId));
    await client.transferLeadership('b');
    await expect.poll(() => leaders).toEqual(['b']);
    await b.stepDown();
    expect(b.isLeader).toBe(false);
    await expect.poll(() => leaders).toEqual(['b', 'a']);
  });

  it('adding a member', async () => {
    [c] = await Promise.all([joinCluster(options[2]), b.addNode('c', '127.0.0.1', ports[2], { timeoutMs: 40_000 })]);
    expect(await a.clusterInfo()).toMatchObject({ totalNodes: 3 });
  });

  it('restarting a member logs no warnings about connections that the peer closed', async () => {
    logger.warnings.length = 0;
    await c.stop();
    await a.kv.set('user:123', 'Alice');
    c = await joinCluster(options[2]);
    expect(logger.warnings.filter((line) => line.includes('the peer closed'))).toEqual([]);
  });

  it('HTTP requests to the admin API transfer leadership, remove a member and add it again', async () => {
    const post = async (path, body) => {
      const headers = { 'content-type': 'application/json' };
      const response = await fetch(`${admin}/${path}`, { method: 'POST', headers, body: JSON.stringify(body) });
      expect(response.ok, await response.text()).toBe(true);
    };
    await post('transfer-leadership', { target_node_id: 'b' });
    await expect.poll(() => b.isLeader).toBe(true);
    await c.stop();
    await post('remove-node', { node_id: 'c' });
    const joining = joinCluster({ ...options[2], dir: newFolder() });
    // The request waits only a few seconds for the node to be reachable, and a busy machine takes longer to start it.
    await expect.poll(() => isListening(ports[2])).toBe(true);
    [c] = await Promise.all([joining, post('add-node', { node_id: 'c', address: '127.0.0.1', port: ports[2] })]);
    expect(await c.kv.get('user:123')).toMatchObject({ value: 'Alice' });
  });

  it('removing a member', async () => {
    await c.stop();
    await a.removeNode('c');
    expect(await a.clusterInfo()).toMatchObject({ totalNodes: 2 });
  });
});

it('a client connected through endpoints can read stats with a write token, but needs an admin token for administrative calls', async () => {
  const [adminPort] = await freePorts(1);
  const tokens = ['write', 'admin'].map((role) => ({ role, token: role.repeat(8) }));
  await using _ = await joinCluster({
    dir: newFolder(),
    adminPort,
    config: { ...quiet, admin_api: { enable_auth: true, tokens } },
  });
  await using writer = await joinCluster({ endpoints: `127.0.0.1:${adminPort}`, token: tokens[0].token });
  await using admin = await joinCluster({ endpoints: `127.0.0.1:${adminPort}`, token: tokens[1].token });
  expect(await writer.stats()).toMatchObject({ role: 'leader' });
  await expect(writer.removeNode('b')).rejects.toMatchObject({ code: 'RAFT_FORBIDDEN' });
  await expect(writer.backup().next()).rejects.toMatchObject({ code: 'RAFT_FORBIDDEN' });
  expect(await admin.snapshot()).toHaveProperty('index');
});

it('keeps its listeners when the member moves to this process', async () => {
  const dir = newFolder();
  const owner = await joinCluster({ dir });
  await using sharer = await joinCluster({ dir });
  const heard = [];
  for (const type of ['leader.elected', 'snapshot.completed']) sharer.on(type, () => heard.push(type));
  await owner.stop();
  await expect.poll(() => heard).toContain('leader.elected');
  await sharer.snapshot();
  await expect.poll(() => heard).toContain('snapshot.completed');
});

it('a process does not share a directory whose member is older than 0.14.0, and says how to upgrade', async () => {
  const dir = newFolder();
  const status = {
    nodeId: 'a',
    clusterId: 'default',
    clusterUuid: 'u',
    term: 1,
    leader: 'a',
    index: 1,
    members: 1,
    urls: [],
  };
  const server = createServer();
  await listenIn(dir, server, (socket) => new FramedSocket(socket).send(JSON.stringify([['status', status]])));
  await expect(joinCluster({ dir })).rejects.toMatchObject({
    code: 'RAFT_UNSUPPORTED_VERSION',
    message: expect.stringContaining('Back up, stop all members and clients'),
  });
  await once(server.close(), 'close');
});

it('lock() acquires a free lock even if the application blocks its event loop for longer than timeoutMs', async () => {
  await using cluster = await joinCluster({ dir: newFolder() });
  const locking = lock(cluster.kv, 'billing', { timeoutMs: 1_000 });
  block(1_200);
  await using held = await locking;
  expect(held.isHeld()).toBe(true);
});
