import { setTimeout as delay } from 'node:timers/promises';
import { RaftError } from '@raft/core';
import { KvStateMachine } from '@raft/kv';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { type Cluster, startCluster } from './support/cluster.js';
import { raft } from './support/shell.js';

describe('at the limit of voters', () => {
  let cluster: Cluster;
  const run = (...args: string[]) => raft([...args, '--yes'], { RAFT_ENDPOINT: cluster.leader.server.url });
  const members = () => cluster.leader.node.configuration().configuration;

  async function start(id: string, port: number) {
    const member = await cluster.add(id, port);
    await member.node.start();
    return member;
  }

  beforeAll(async () => {
    const limit = { maxVoters: 3, minQuorum: 2, stabilizationTimeMs: 50 };
    cluster = await startCluster(['a', 'b', 'c'], {}, () => ({ stateMachine: new KvStateMachine(), ...limit }));
  });
  afterAll(() => cluster.stop());

  it('member add ends with a learner that is ready, does not hold up wait, and is explained by status', async () => {
    const { server } = await start('d', 4);
    expect(await run('member', 'add', 'd', 'memory:4')).toMatchObject({ code: 0, out: 'd is a member\n' });
    expect(await run('wait')).toMatchObject({ code: 0 });
    expect(members().learners).toEqual(['d']);
    const notes = 'waiting for a voter to leave or be removed: d, because the cluster has 3 voters';
    await expect
      .poll(() => run('status'), { timeout: 30_000 })
      .toMatchObject({ code: 0, notes: expect.stringContaining(notes) });
    expect((await fetch(`${server.url}/readyz`)).status).toBe(200);
    const view = await (await fetch(`${server.url}/cluster`)).json();
    expect(view.problems).toEqual([]);
    expect(view.members.at(-1)).toMatchObject({ id: 'd', state: 'up', waitsForVacancy: true });
  });

  it('member replace with the same id ends, and the learner that waited has the vote', async () => {
    const { node, close } = cluster.members.find(({ node }) => !node.isLeader);
    const id = node.nodeId;
    await Promise.all([close(), node.stop({ graceful: false })]);
    const replaced = run('member', 'replace', id, id, 'memory:5', '--wait');
    await expect.poll(() => members().voters, { timeout: 30_000 }).toContain('d');
    await start(id, 5);
    expect(await replaced).toMatchObject({ code: 0, notes: expect.stringContaining(`passes the vote of ${id}`) });
    expect(members().learners).toEqual([id]);
  });

  it('member replace with a new id gives the vote to that member, although another learner waits', async () => {
    const { learners } = members();
    const { storage } = (await start('e', 6)).node.options;
    // The learner that stores an entry first would win a vacancy.
    const batch = storage.batch.bind(storage);
    using _slow = vi.spyOn(storage, 'batch').mockImplementation((...args) => delay(100).then(() => batch(...args)));
    expect(await run('member', 'replace', 'd', 'e', 'memory:6')).toMatchObject({ code: 0, out: 'e has replaced d\n' });
    expect(await run('wait')).toMatchObject({ code: 0 });
    expect(members().voters).toContain('e');
    expect([members().voters.length, members().learners]).toEqual([3, learners]);
  });

  it('member replace goes on when an automatic change comes between its steps', async () => {
    const { node } = cluster.leader;
    const old = members().voters.find((id) => id !== node.nodeId);
    const busy = new RaftError('RAFT_CONFIG_CHANGE_IN_PROGRESS', 'another change is in progress');
    using _promote = vi.spyOn(node, 'promoteNode').mockRejectedValueOnce(busy);
    using _remove = vi.spyOn(node, 'removeNode').mockRejectedValueOnce(busy);
    await start('g', 8);
    expect(await run('member', 'replace', old, 'g', 'memory:8')).toMatchObject({ code: 0 });
    expect(members().voters).toEqual(expect.arrayContaining([node.nodeId, 'g']));
    expect(members().voters).toHaveLength(3);
  });

  it('member replace gives no vote to the successor of a learner', async () => {
    const { voters, learners } = members();
    await start('f', 7);
    expect(await run('member', 'replace', learners[0], 'f', 'memory:7')).toMatchObject({ code: 0 });
    expect(members()).toMatchObject({ voters, learners: ['f'] });
  });

  it('member replace keeps the limit if the old member is removed, and its vote taken, meanwhile', async () => {
    const { node } = cluster.leader;
    const old = members().voters.find((id) => id !== node.nodeId);
    const addNode = node.addNode.bind(node);
    using _add = vi.spyOn(node, 'addNode').mockImplementation(async (...args) => {
      if (args[3]?.dryRun) return addNode(...args);
      await node.removeNode(old);
      await expect.poll(() => members().voters, { timeout: 30_000 }).toContain('f');
      await expect.poll(() => members().oldVoters, { timeout: 30_000 }).toBe(null);
      await node.barrier();
      return addNode(...args);
    });
    await start('h', 9);
    const replaced = await run('member', 'replace', old, 'h', 'memory:9');
    expect(replaced).toMatchObject({ code: 0, notes: expect.stringContaining('raft member promote h') });
    expect([members().voters.length, members().learners]).toEqual([3, ['h']]);
  });
});
