import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { adminServer } from '@raft/admin-http';
import { createNode } from '@raft/config';
import { MemoryNetwork, memoryStorage, memoryTransport, RaftNode } from '@raft/core';
import { KvClient, KvStateMachine } from '@raft/kv';
import { afterAll, expect, it, onTestFinished } from 'vitest';
import { expectMode } from '../../../tooling/vitest/platform.ts';
import { freePort, startCluster } from './support/cluster.js';
import { raft } from './support/shell.js';

const folder = mkdtempSync(join(tmpdir(), 'raft-recovery-'));
afterAll(() => rmSync(folder, { recursive: true }));

const backup = join(folder, 'cluster.backup');

function configuration(id: string, more = ''): string {
  const file = join(folder, `${id}.yaml`);
  const storage = `  storage:\n    type: sqlite\n    path: ${join(folder, id)}\n`;
  writeFileSync(
    file,
    `consensus:\n  node_id: ${id}\n  cluster_id: copy\n  advertise_addr: 127.0.0.1\n${storage}${more}`,
  );
  return file;
}

it('a backup of a cluster is restored into the storage of a new one', async () => {
  await using cluster = await startCluster(['a', 'b', 'c']);
  const env = { RAFT_ENDPOINT: cluster.members[0]!.server.url };
  await expect.poll(async () => (await raft(['apply', 'set', '{"key":"x","value":7}'], env)).code).toBe(0);
  expect(await raft(['backup', backup], env)).toMatchObject({ code: 0, out: `${backup} is intact\n` });
  expect(readdirSync(folder)).toEqual(['cluster.backup']);
  expectMode(backup, 0o600);

  const config = ['-c', configuration('d')];
  const missing = await raft(['restore', join(folder, 'none'), ...config, '-y']);
  expect([missing.code, missing.notes]).toEqual([1, expect.stringContaining('no such file')]);
  const restored = await raft(['restore', backup, ...config, '-y']);
  expect(restored).toMatchObject({ code: 0, notes: '', out: expect.stringContaining('d has the state of entry') });
  expect((await raft(['restore', backup, ...config, '-y'])).code).toBe(1);
  expect(await raft(['storage', 'check', ...config])).toMatchObject({ code: 0, out: 'no corruption was found\n' });
  expect(await raft(['storage', 'compact', ...config])).toMatchObject({ code: 0, out: 'compacted\n' });
  expect((await raft(['storage', 'rekey', ...config])).notes).toContain('encrypt');

  const tried = await raft(['recover', ...config, '--dry-run']);
  expect([tried.code, tried.notes]).toEqual([2, expect.stringContaining('the cluster had d')]);
  expect((await raft(['recover', ...config], {}, ['d'])).code).toBe(0);
}, 60_000);

it.each(['sqlite', 'level', 'lmdb'])(
  '%s: rekey compacts, which leaves no plain text',
  async (type) => {
    const path = join(folder, `plain-${type}`);
    const base = { node_id: 'a', peers: ['a=127.0.0.1:1'], transport: { type: 'memory' }, storage: { type, path } };
    const options = { env: {}, stateMachine: new KvStateMachine() };
    const node = await createNode({ ...base, admin_api: { enabled: false } }, options);
    onTestFinished(() => node.stop());
    await node.start();
    const kv = new KvClient(node);
    await Promise.all(Array.from({ length: 200 }, (_, i) => kv.set(`key ${i}`, `a readable value ${i}`)));
    await node.stop();
    const isReadable = () =>
      readdirSync(path, { recursive: true, withFileTypes: true }).some(
        (entry) => entry.isFile() && readFileSync(join(entry.parentPath, entry.name)).includes('a readable value'),
      );
    expect(isReadable()).toBe(true);

    const security = { enable_encryption: true, encryption_key: 'ab'.repeat(32), previous_encryption_keys: ['none'] };
    writeFileSync(`${path}.json`, JSON.stringify({ ...base, security }));
    expect((await raft(['storage', 'rekey', '-c', `${path}.json`])).code).toBe(0);
    expect(isReadable()).toBe(false);
  },
  60_000,
);

it('an encrypted backup needs its key, from a flag, a variable or the configuration', async () => {
  await using cluster = await startCluster(['a']);
  const env = { RAFT_ENDPOINT: cluster.leader.server.url };
  const [file, key, wrongKey] = ['sealed.backup', 'key', 'wrong-key'].map((name) => join(folder, name));
  writeFileSync(key, `${'ab'.repeat(32)}\n`);
  writeFileSync(wrongKey, 'cd'.repeat(32));
  await raft(['apply', 'set', '{"key":"x","value":"hunter2"}'], env);
  const mistaken = await raft(['backup', file], { ...env, RAFT_BACKUP_KEY: 'ab'.repeat(32) });
  expect([mistaken.code, mistaken.notes.includes('abab'), existsSync(file)]).toEqual([1, false, false]);
  expect((await raft(['backup', file, '--backup-key', key], env)).out).toContain('encrypted with key');
  expect(readFileSync(file).includes('hunter2')).toBe(false);

  expect((await raft(['backup', 'verify', file])).notes).toContain('no key was given: pass the file of that key');
  expect((await raft(['backup', 'verify', file, '--backup-key', key])).code).toBe(0);
  expect((await raft(['backup', 'verify', file], { RAFT_BACKUP_KEY: key })).code).toBe(0);
  const restore = ['restore', file, '-y', '--backup-key', wrongKey, '-c'];
  expect([(await raft([...restore, configuration('e')])).code, existsSync(join(folder, 'e'))]).toEqual([1, false]);
  expect((await raft([...restore, configuration('e', `  backup: { encryption_key_file: ${key} }`)])).code).toBe(0);
}, 60_000);

it('a node with empty storage is passed over, and a survivor without a quorum can be backed up', async () => {
  await using cluster = await startCluster(['a', 'b']);
  const transport = memoryTransport({ network: new MemoryNetwork(), port: 1 });
  const peers = ['z', 'a', 'b'].map((id, i) => ({ id, address: 'memory', port: i + 1 }));
  const empty = new RaftNode({
    nodeId: 'z',
    peers,
    stateMachine: new KvStateMachine(),
    storage: memoryStorage(),
    transport,
  });
  const server = adminServer(empty, { port: 0 });
  onTestFinished(() => server.stop({ timeoutMs: 100 }).then(() => empty.stop({ graceful: false })));
  await Promise.all([server.start(), empty.start()]);
  const { leader } = cluster;
  const survivor = cluster.members.find((one) => one !== leader)!;
  // The last endpoint does not respond.
  const env = { RAFT_ENDPOINT: `${server.url},${survivor.server.url},127.0.0.1:${await freePort()}` };
  const using = expect.stringContaining(`z is not part of a quorum; using ${survivor.node.nodeId}`);
  await expect
    .poll(() => raft(['kv', 'put', 'last', 'hunter2'], env), { timeout: 20_000 })
    .toMatchObject({ code: 0, notes: using });
  expect((await raft(['kv', 'get', 'last'], env)).out).toBe('hunter2\n');
  await survivor.node.barrier();

  await leader.node.stop({ graceful: false });
  await expect.poll(() => survivor.node.leader, { timeout: 20_000 }).toBe(null);
  const file = join(folder, 'stale.backup');
  const usual = await raft(['backup', file, '--timeout', '200ms'], env);
  expect([usual.code === 0, usual.notes, existsSync(file)]).toEqual([
    false,
    expect.stringContaining('Without a quorum, --stale'),
    false,
  ]);
  const stale = await raft(['backup', file, '--stale'], env);
  expect(stale).toMatchObject({ code: 0, notes: expect.stringContaining('may lack acknowledged writes') });
  expect([stale.notes, readFileSync(file).includes('hunter2')]).toEqual([using, true]);
  expect((await raft(['backup', file, '--stale'], env)).notes).toContain('may be newer');
  expect((await raft(['status', '-e', server.url])).notes).toContain('add it to --endpoint');
}, 60_000);
