import { KvStateMachine } from '@raft/kv';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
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
    expect(await replaced).toMatchObject({ code: 0 });
    expect(members().learners).toEqual([id]);
  });

  it('member replace with a new id ends, and three members vote', async () => {
    await start('e', 6);
    expect(await run('member', 'replace', 'd', 'e', 'memory:6')).toMatchObject({ code: 0, out: 'e has replaced d\n' });
    expect(await run('wait')).toMatchObject({ code: 0 });
    expect([members().voters.length, members().learners.length]).toEqual([3, 1]);
  });
});
