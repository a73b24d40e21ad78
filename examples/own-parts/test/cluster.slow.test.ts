import { join } from 'node:path';
import { joinCluster } from '@raft/node';
import { expect, it, onTestFinished } from 'vitest';
import { freePorts } from '../../../tooling/processes/ports.mjs';
import { Program } from '../../../tooling/processes/program.mjs';
import { newFolder } from '../../../tooling/vitest/folders.ts';

const ids = ['a', 'b', 'c'];
const env = { ...process.env, CLUSTER_SECRET: 'the secret of this test' };

function run(file, ...args) {
  const program = new Program(process.execPath, [join(import.meta.dirname, '..', file), ...args.map(String)], {
    env,
    detached: true,
  });
  onTestFinished(() => program.kill());
  return program;
}

const main = (...args) => run('dist/main.js', ...args);

it('keeps every acknowledged write when its leader is killed, when all are, and through a restore', async () => {
  const ports = await freePorts(6);
  const connect = () => joinCluster({ endpoints: ports.slice(0, 3).map((port) => `127.0.0.1:${port}`), thread: false });
  const acknowledged = [];

  async function withCluster(folder, use) {
    const members = ids.map((id, i) => main('serve', folder, id, ports[3 + i], ports[i]));
    await Promise.all(members.map((member) => member.prints(/serves/)));
    {
      await using client = await connect();
      await use(client, members);
      const found = await Promise.all(acknowledged.map(async (key) => (await client.kv.get(key))?.value));
      expect(found).toEqual(acknowledged);
    }
    await Promise.all(members.map((member) => member.kill()));
    for (const { stderr } of members) expect(stderr).not.toContain('given in code');
  }

  const folder = newFolder();
  await withCluster(folder, async (client, members) => {
    let goal = Number.POSITIVE_INFINITY;
    onTestFinished(() => {
      goal = 0;
    });
    const writers = ['w', 'x', 'y', 'z'].map(async (writer) => {
      for (let n = 0; acknowledged.length < goal; n++) {
        const key = `${writer}${n}`;
        const [{ status }] = await Promise.allSettled([client.kv.set(key, key), new Promise(setImmediate)]);
        if (status === 'fulfilled') acknowledged.push(key);
      }
    });
    await expect.poll(() => acknowledged.length).toBeGreaterThan(50);
    const { leader } = await client.clusterInfo();
    await members[ids.indexOf(leader)].kill();
    goal = acknowledged.length + 50;
    await Promise.all(writers);
  });

  const backup = join(newFolder(), 'backup');
  await withCluster(folder, () => main('backup', ports[0], backup).succeeds());

  const restored = newFolder();
  await Promise.all(ids.map((id, i) => main('restore', restored, id, ports[3 + i], backup).succeeds()));
  await withCluster(restored, (client) => expect.poll(async () => (await client.clusterInfo()).nodes.length).toBe(3));
}, 240_000);

it('the root command prints lines that work', async () => {
  const example = run('../../tooling/examples/own-parts.mjs');
  await example.prints(/Ctrl-C/);
  const printed = (command) => main(...new RegExp(`main.js (${command} .*)`).exec(example.stdout)[1].split(' '));
  await printed('set').succeeds();
  expect(await printed('get').succeeds()).toBe('hello\n');
  example.child.kill('SIGTERM');
  await example.succeeds();
}, 180_000);
