import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { adminClient } from '@raft/admin-http';
import { connect } from '@raft/client';
import { lock, queue, tryLock } from '@raft/coordination';
import { KvClient } from '@raft/kv';
import { describe, expect, it, onTestFinished } from 'vitest';
import { outputOf } from '../../processes/command.mjs';
import { freePorts } from '../../processes/ports.mjs';
import { Program } from '../../processes/program.mjs';
import { root } from '../../scripts/lib/workspace.mjs';
import { startService, whyNoService } from '../../services/index.mjs';
import { newFolder } from '../../vitest/folders.ts';
import { blocksIn } from './pages.ts';

const cli = join(root, 'packages/cli/dist/cli.js');
const token = 'a-token-of-this-test-0123456789abcdef';

/** Three members with default timings, behind the manual's configuration with only its addresses replaced. */
async function startBehindNginx() {
  const folder = newFolder();
  const ports = await freePorts(6);
  const adminPorts = ports.slice(3);
  const site = blocksIn('nginx')[0]
    .code.replace(/10\.0\.0\.(\d):8080/g, (_, n) => `127.0.0.1:${adminPorts[n - 1]}`)
    .replace('listen 8080;', 'include listen.conf;');
  const peers = ports.slice(0, 3).map((port, i) => ({ id: `n${i + 1}`, address: '127.0.0.1', port }));
  const nginx = await startService('nginx', { files: { 'site.conf': site } });
  onTestFinished(() => nginx.stop());
  const url = `${nginx.url}/consensus`;
  const members = peers.map(({ id }, i) => {
    // Clients would otherwise learn the members' own URLs, and bypass nginx.
    const api = { bind_port: adminPorts[i], enable_auth: true, api_key: token, advertise_url: url };
    const consensus = {
      node_id: id,
      bind_addr: '127.0.0.1',
      peers,
      storage: { path: join(folder, id) },
      admin_api: api,
    };
    const file = join(folder, `${id}.json`);
    writeFileSync(file, JSON.stringify({ consensus }));
    const program = new Program(process.execPath, [cli, 'start', '-c', file]);
    onTestFinished(() => program.kill('SIGKILL'));
    return { id, program, admin: adminClient({ url: `http://127.0.0.1:${adminPorts[i]}/consensus`, token }) };
  });
  for (const { admin } of members) await expect.poll(() => admin.barrier()).toHaveProperty('index');
  return { url, members };
}

async function mapAt(url: string) {
  const remote = await connect({ endpoints: url, token });
  onTestFinished(() => remote.close({ timeoutMs: 0 }));
  return new KvClient(remote);
}

describe.skipIf((await whyNoService('nginx')) !== undefined)("through the manual's nginx", { timeout: 180_000 }, () => {
  it.each([
    ['is killed', 'SIGKILL'],
    ['hangs', 'SIGSTOP'],
  ])('the command, a watch, locks and a worker go on when the leader %s', async (_, signal) => {
    const { url, members } = await startBehindNginx();
    const env = { RAFT_ENDPOINT: new URL(url).host, RAFT_TOKEN: token };
    const raft = (words: string) => outputOf(process.execPath, [cli, ...words.split(' ')], { env });
    // The worst case: the member that nginx has chosen for the command is the one that fails.
    const admin = adminClient({ url, token });
    const { nodeId } = (await admin.status()).node;
    await admin.transferLeadership(nodeId);

    // A buffering nginx would hold these few bytes back until the test times out.
    const stream = await fetch(`${url}/events?recent=1`, { headers: { Authorization: `Bearer ${token}` } });
    const reader = stream.body.getReader();
    expect(String(Buffer.from((await reader.read()).value))).toContain('events of this node');
    await reader.cancel();

    // What the console sends over plain HTTP, where browsers leave out Sec-Fetch-Site.
    const headers = { Authorization: `Bearer ${token}`, Origin: new URL(url).origin };
    expect((await fetch(`${url}/barrier`, { method: 'POST', headers })).status).toBe(200);

    // Chance decides which attempts reach the failed member, so there are many holders.
    const holders = await Promise.all(Array.from({ length: 20 }, () => mapAt(url)));
    const locks = await Promise.all(holders.map((kv, i) => lock(kv, `lock-${i}`)));
    const kv = await mapAt(url);
    const seen = [];
    const ending = new AbortController();
    const watching = (async () => {
      for await (const { value } of kv.watch({ prefix: 'watched/', initial: true, signal: ending.signal })) {
        seen.push(value);
      }
    })().catch((error) => ending.signal.aborted || seen.push(error));
    const jobs = queue(await mapAt(url), 'jobs');
    const started = [];
    let finish: () => void;
    const finishing = new Promise<void>((resolve) => (finish = resolve));
    const worker = jobs.work(({ value }) => started.push(value) && finishing);
    const running = await jobs.push('before');
    await raft('kv put watched/1 before');
    await expect.poll(() => [started, seen]).toEqual([['before'], ['before']]);

    members.find(({ id }) => id === nodeId).program.signal(signal);
    // This key lives as long as a lock, so by its end a lock that was not renewed is gone too.
    await Promise.all([kv.set('unrenewed', 1, { ttlMs: 10_000 }), raft('snapshot'), raft('kv put watched/2 after')]);
    await expect.poll(() => kv.get('unrenewed'), { interval: 500 }).toBeNull();

    expect(locks.filter((held) => held.signal.aborted)).toEqual([]);
    for (const i of locks.keys()) expect(await tryLock(kv, `lock-${i}`)).toBeFalsy();
    finish();
    await jobs.finished(running);
    await jobs.finished(await jobs.push('after'));
    expect({ started, seen }).toEqual({ started: ['before', 'after'], seen: ['before', 'after'] });
    ending.abort();
    await Promise.all([watching, worker.stop(), ...locks.map((held) => held.release())]);
  });
});
