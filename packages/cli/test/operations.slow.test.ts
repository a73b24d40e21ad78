import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { startCluster } from './support/cluster.js';
import { raft } from './support/shell.js';

const folder = mkdtempSync(join(tmpdir(), 'raft-operations-'));
afterAll(() => rmSync(folder, { recursive: true }));

it('dry runs check and write nothing, and a stopped member is reset in one step', async () => {
  await using cluster = await startCluster(['a', 'b', 'c']);
  const env = { RAFT_ENDPOINT: cluster.leader.server.url };
  const file = join(folder, 'backup');
  const config = join(folder, 'd.yaml');
  const storage = `  storage: { type: sqlite, path: ${join(folder, 'd')} }\n`;
  writeFileSync(config, `consensus:\n  node_id: d\n  advertise_addr: 127.0.0.1\n${storage}`);
  expect((await raft(['backup', file, '--dry-run'], env)).code).toBe(0);
  expect(readdirSync(folder)).toEqual(['d.yaml']);
  await raft(['backup', file], env);
  expect((await raft(['backup', 'verify', file])).out).toContain('is intact');
  expect((await raft(['backup', 'verify', config])).code).toBe(1);
  expect((await raft(['restore', file, '-c', config, '--dry-run'])).code).toBe(0);
  expect((await raft(['restore', config, '-c', config, '--dry-run'])).code).toBe(1);
  expect((await raft(['start', '-c', config, '--dry-run'])).code).toBe(0);
  expect(readdirSync(folder)).toEqual(['backup', 'd.yaml']);

  const { node } = cluster.members.find((one) => !one.node.isLeader)!;
  const id = node.nodeId;
  expect((await raft(['member', 'update', id, '0.0.0.0:9', '--dry-run'], env)).code).toBe(1);
  const taken = `memory:${cluster.members.indexOf(cluster.leader) + 1}`;
  expect((await raft(['member', 'update', id, taken, '-y'], env)).notes).toContain(`runs at ${taken}`);
  await node.stop({ graceful: false });
  expect((await raft(['member', 'update', id, 'memory:9', '-y'], env)).out).toBe(`${id} is at memory:9\n`);
  const reset = await raft(['member', 'replace', id, id, 'memory:9', '-y'], env);
  expect(reset).toMatchObject({ code: 0, out: expect.stringContaining('was reset: start it') });
}, 60_000);

it('a replacement by a voter, or a transfer to no voter, is rejected and changes nothing', async () => {
  await using cluster = await startCluster(['a', 'b', 'c']);
  const { node, server } = cluster.leader;
  const [first, second] = cluster.members.flatMap((one) => (one.node === node ? [] : one.node.nodeId));
  const rejects = async (line, cause) => {
    const { index } = node.configuration();
    const finished = await raft(line.split(' '), { RAFT_ENDPOINT: server.url });
    expect(finished).toMatchObject({ code: 1, notes: expect.stringContaining(cause) });
    expect(node.configuration().index).toBe(index);
  };
  await rejects(`member replace ${first} ${second} memory:9 -y`, `${second} is a voter already`);
  await node.demoteNode(first);
  await rejects(`leader transfer --to ${first} --dry-run`, `'${first}' is not a voter`);
  await node.demoteNode(second);
  await rejects('leader transfer --dry-run', 'there is no other voter');
}, 60_000);

it('a member may take the address of one that has stopped', async () => {
  await using cluster = await startCluster(['a', 'b', 'c']);
  const [moving, stopped] = cluster.members.filter((one) => one !== cluster.leader);
  await Promise.all([stopped.close(), stopped.node.stop({ graceful: false })]);
  const address = `memory:${cluster.members.indexOf(stopped) + 1}`;
  const line = ['member', 'update', moving.node.nodeId, address, '--dry-run'];
  expect(await raft(line, { RAFT_ENDPOINT: cluster.leader.server.url })).toMatchObject({ code: 0 });
}, 60_000);
