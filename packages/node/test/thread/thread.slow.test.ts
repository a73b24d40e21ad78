import { Agent, get } from 'node:http';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, it } from 'vitest';
import { newFolder, program, quiet } from '../../../../tooling/vitest/member-setting.ts';
import { joinCluster } from '../../src/index.ts';
import { adminSocket } from '../../src/local/operator.ts';

const probe = new URL('../support/thread-probe.mjs', import.meta.url);

it("the member's thread has the flags of the process, also those that it knows nothing about", async () => {
  const allowed = ['worker', 'addons', 'net', 'fs-read=*', 'fs-write=*'].map((name) => `--allow-${name}`);
  const restricted = ['--permission', ...allowed];
  const ofProcess = ['--title', 'shop', '--max-old-space-size=512', '--expose_gc', '--inspect-port=0', ...restricted];
  await using app = program(
    { dir: newFolder(), config: quiet },
    `process.env.NODE_OPTIONS = '--max-http-header-size 20000';
    const cluster = await raft.joinCluster({ ...options, stateMachine: new URL('${probe}') });
    console.log((await cluster.read(null)).value, 'and no more');`,
    [...ofProcess, '--tls-min-v1.3', '--dns-result-order', 'ipv4first'],
  );
  await app.prints(/TLSv1.3 ipv4first --max-http-header-size=20000 --tls-min-v1.3 \S+=ipv4first and no more/);
});

it("calls, backups and admin socket requests still succeed when a member's thread is blocked for several seconds", async () => {
  const options = { dir: newFolder(), stateMachine: probe, config: quiet };
  await using owner = await joinCluster(options);
  await using sharer = await joinCluster(options);
  const socket = await adminSocket(options.dir, 30_000);
  const agent = Object.assign(new Agent({ keepAlive: true, maxSockets: 1 }), { createConnection: () => socket });
  const status = () =>
    new Promise((resolve, reject) =>
      get('http://localhost/consensus/status', { agent }, (response) => resolve(text(response))).on('error', reject),
    );
  await status();
  const backups = [owner.backup(), sharer.backup()];
  for (const backup of backups) await backup.next();

  const busy = owner.apply(7_500);
  await sleep(500);
  const calls = [owner, sharer].flatMap((cluster) => [cluster.apply(0), cluster.snapshot(), cluster.clusterInfo()]);
  const rests = backups.map(async (backup) => {
    let bytes = 0;
    for await (const chunk of backup) bytes += chunk.length;
    return bytes;
  });
  const [answer, sizes] = await Promise.all([status(), Promise.all(rests), busy, ...calls]);
  agent.destroy();
  expect(JSON.parse(answer).node.state).toBe('running');
  expect(Math.min(...sizes)).toBeGreaterThan(3 * 1024 * 1024);
}, 60_000);

it('a process reports no leader while the process that owns their shared directory is suspended, and its watch continues afterwards', async () => {
  const options = { dir: newFolder(), config: quiet };
  await using owner = program(options, "await raft.joinCluster(options); console.log('joined');");
  await owner.prints(/joined/);
  await using sharer = await joinCluster(options);
  const changes = sharer.kv.watch({ prefix: 'k' })[Symbol.asyncIterator]();
  const change = changes.next();
  await sharer.kv.set('other', 1);
  owner.signal('SIGSTOP');
  await expect.poll(() => sharer.leader).toBe(null);
  const written = sharer.kv.set('k', 1);
  owner.signal('SIGCONT');
  await written;
  expect(JSON.stringify((await change).value)).toContain('"key":"k"');
  expect(sharer.isLeader).toBe(true);
  await changes.return();
}, 60_000);
