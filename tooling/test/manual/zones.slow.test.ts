import { symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFailed, onTestFinished } from 'vitest';
import { freePorts } from '../../processes/ports.mjs';
import { Program } from '../../processes/program.mjs';
import { until } from '../../processes/until.mjs';
import { root } from '../../scripts/lib/workspace.mjs';
import { newFolder } from '../../vitest/folders.ts';

/** A member that writes one key after another, and prints each key whose write was acknowledged. */
const source = `
import { setTimeout as sleep } from 'node:timers/promises';
import { joinCluster } from '@raft/node';

const options = JSON.parse(process.argv[2]);
const cluster = await joinCluster({ ...options, dir: options.id });
console.log('joined');
process.on('SIGUSR2', async () => {
  const keys = [];
  for await (const { key } of cluster.kv.scan({ prefix: 'w/' })) keys.push(key);
  console.log('has', JSON.stringify(keys));
});
if (options.id === 'a1') {
  for (const [id, port] of JSON.parse(process.env.LATER)) await cluster.addNode(id, '127.0.0.1', port, { timeoutMs: 120_000 });
}
for (let n = 0; ; n++, await sleep(100)) {
  const key = 'w/' + options.id + '/' + n;
  await cluster.kv.set(key, n, { timeoutMs: 5_000 }).then(() => console.log('wrote', key), () => {});
}`;

const written = ({ stdout }) => [...stdout.matchAll(/^wrote (\S+)\n/gm)].map(([, key]) => key);

it('a vote moves under writes, its old zone is killed, and no acknowledged write is lost', async () => {
  const folder = newFolder();
  symlinkSync(join(root, 'tooling', 'node_modules'), join(folder, 'node_modules'));
  writeFileSync(join(folder, 'member.mjs'), source);
  const ids = ['a1', 'a2', 'b1', 'c1'];
  const [adminPort, ...ports] = await freePorts(1 + ids.length);
  const peers = ids.map((id, i) => `${id}=127.0.0.1:${ports[i]}`);
  const autopilot = { max_voters: 3, min_quorum: 2, stabilization_time: '1s' };
  // Zone c comes from the variable, and the others from the option.
  const start = (id: string, more: object, env = {}) => {
    const options = JSON.stringify({ id, peers: peers.slice(0, 3), config: { autopilot }, ...more });
    const program = new Program(process.execPath, ['member.mjs', options], {
      cwd: folder,
      env: { ...process.env, LATER: JSON.stringify([['c1', ports[3]]]), ...env },
    });
    onTestFinished(() => program.kill());
    onTestFailed(() => console.log(id, program.stderr));
    return program;
  };
  const inA = [start('a1', { zone: 'a' }), start('a2', { zone: 'a' })];
  const b1 = start('b1', { zone: 'b', adminPort });
  await b1.prints(/joined/, 120_000);
  const c1 = start('c1', { peers }, { RAFT_ZONE: 'c' });
  await c1.prints(/joined/, 120_000);

  const voterZones = async () => {
    const { cluster } = await (await fetch(`http://127.0.0.1:${adminPort}/consensus/status`)).json();
    const voters = cluster.nodes.filter(({ suffrage }) => suffrage === 'voter');
    return cluster.inJointConfiguration ? '' : voters.map(({ zone }) => zone).join('');
  };
  await until('zone a has two votes', async () => (await voterZones()) === 'aab');
  await until('a vote has moved', async () => (await voterZones()) === 'abc', { timeoutMs: 240_000, everyMs: 250 });
  const untilMoreWrites = (program) => {
    const count = written(program).length;
    return until('writes go on', () => written(program).length >= count + 10, { timeoutMs: 60_000 });
  };
  await untilMoreWrites(c1);
  await Promise.all(inA.map((program) => program.kill('SIGKILL')));
  await Promise.all([b1, c1].map(untilMoreWrites));

  const acknowledged = [...inA, b1, c1].map(written);
  expect(acknowledged.map((keys) => keys.length > 0)).toEqual([true, true, true, true]);
  c1.signal('SIGUSR2');
  const [, stored] = await c1.prints(/^has (.*)\n/m, 60_000);
  const kept = new Set(JSON.parse(stored));
  expect(acknowledged.flat().filter((key) => !kept.has(key))).toEqual([]);
  console.log(`all ${acknowledged.flat().length} acknowledged writes are kept`);
}, 480_000);
