import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { joinCluster } from '@raft/node';
import { sqliteStorage } from '@raft/storage-sqlite';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { freePorts } from '../../../tooling/processes/ports.mjs';
import { newFolder, quiet } from '../../../tooling/vitest/member-setting.ts';
import { logEnd, logStart, snapshotDataEnd, snapshotDataStart } from '../../core/src/disk/keys.ts';
import { raft } from './support/shell.ts';

async function outputIn(dir: string, line: string, env = {}): Promise<string> {
  const { code, out, notes } = await raft(['--dir', dir, '--yes', ...line.split(' ')], env);
  expect(code, notes).not.toBeOneOf([1, 3, 4]);
  return out;
}

const newFile = () => join(newFolder(), 'backup');

describe('--dir with a running member', () => {
  const dir = newFolder();
  let app;
  beforeAll(async () => {
    app = await joinCluster({ dir });
    await app.kv.set('greeting', 'hello');
  }, 60_000);
  afterAll(() => app.stop());

  it.each([
    ['status', 'leader'],
    ['members', 'leader'],
    ['member update a 127.0.0.1:7001 --dry-run -o json', 'would'],
    ['kv get greeting', 'hello'],
    ['queue list -o json', '[]'],
    ['cron list -o json', '[]'],
    ['metrics', 'raft_is_leader'],
  ])('runs %s', async (line, text) => {
    expect(await outputIn(dir, line)).toContain(text);
  });

  it('writes a backup, and refuses to restore or recover', async () => {
    const file = newFile();
    expect(await outputIn(dir, `backup ${file}`)).toContain('intact');
    expect((await raft(['--dir', dir, 'restore', file])).notes).toContain('is running');
    expect((await raft(['--dir', dir, 'recover'])).notes).toContain('is running');
  });

  it('serves the console only at its secret URL', async () => {
    const interrupt = new AbortController();
    const lines = [];
    const serving = raft(['--dir', dir, 'console', '-o', 'json'], {}, [], interrupt.signal, {
      out: (text) => lines.push(text),
    });
    await expect.poll(() => lines.length).toBe(1);
    const { url } = JSON.parse(lines[0]).data;
    expect(await (await fetch(url)).text()).toContain('<html');
    expect(await (await fetch(new URL('cluster', url))).json()).toMatchObject({ leader: 'a' });
    expect((await fetch(new URL('snapshot', url), { method: 'POST' })).status).toBe(200);
    expect((await fetch(new URL('/consensus/cluster', url))).status).toBe(403);
    interrupt.abort();
    expect((await serving).code).toBe(0);
  });
});

describe('--dir with a stopped member', () => {
  it('says that it is not running', async () => {
    const dir = newFolder();
    await (await joinCluster({ dir })).stop();
    expect(await raft(['--dir', dir, 'status'])).toMatchObject({
      code: 4,
      notes: expect.stringContaining('not running'),
    });
  });

  it.each([false, true])('backs up the snapshot and the log, and restores them; encrypted: %s', async (isEncrypted) => {
    const dir = newFolder();
    const restored = join(newFolder(), 'new');
    const file = newFile();
    const key = '0123456789abcdef'.repeat(4);
    const config = isEncrypted ? { security: { enable_encryption: true, encryption_key: key } } : {};
    const env = isEncrypted ? { RAFT_SECURITY__ENABLE_ENCRYPTION: 'true', RAFT_SECURITY__ENCRYPTION_KEY: key } : {};
    const { kv, snapshot, stop } = await joinCluster({ dir, config });
    await kv.set('early', 1);
    await snapshot();
    await kv.set('late', 2);
    await stop();
    await outputIn(dir, `backup ${file} --plain`, env);
    await outputIn(restored, `restore ${file}`, env);
    await using app = await joinCluster({ dir: restored, config });
    expect(await app.kv.count()).toBe(2);
  });

  const editRecord = (changes) => (dir) => {
    const file = join(dir, 'member.json');
    writeFileSync(file, JSON.stringify({ ...JSON.parse(readFileSync(file, 'utf8')), ...changes }));
  };

  const corrupt = (start, end) => async (dir) => {
    const storage = sqliteStorage({ path: join(dir, 'raft.db') });
    await storage.open();
    const { key, value } = (await storage.getRange(start, end)).at(0);
    await storage.set(key, Uint8Array.from(value).with(-1, value.at(-1) ^ 1));
    await storage.close();
  };

  it.each([
    ['has a state machine in place of the map', editRecord({ module: 'bank' }), 'only the application can run'],
    ['has one beside the map', editRecord({ machines: ['bank'] }), 'only the application can run'],
    ['has no record', (dir) => rmSync(join(dir, 'member.json')), 'does not record its state machine'],
    ['has a corrupt log', corrupt(logStart, logEnd), 'is damaged: back up another member'],
    ['has a corrupt snapshot', corrupt(snapshotDataStart, snapshotDataEnd), 'is damaged: back up another member'],
  ])('writes no backup that may be incomplete, if it %s', async (what, prepare, cause) => {
    const dir = newFolder();
    const file = newFile();
    const { kv, snapshot, stop } = await joinCluster({ dir });
    if (what.endsWith('snapshot')) await snapshot();
    for (const key of 'abc') await kv.set(key, 1);
    await stop();
    await prepare(dir);
    expect(await raft(['--dir', dir, 'backup', file])).toMatchObject({
      code: 1,
      notes: expect.stringContaining(cause),
    });
    expect(existsSync(file)).toBe(false);
  });

  it('says which id a restore without --id has assumed', async () => {
    const dir = newFolder();
    const file = newFile();
    const { stop } = await joinCluster({ dir });
    await stop();
    await outputIn(dir, `backup ${file}`);
    expect(await outputIn(newFolder(), `restore ${file}`)).toContain("Only the id 'a' can use this directory");
    expect(await outputIn(newFolder(), `restore ${file} --id b`)).not.toContain('--id');
  });

  it('restores a cluster from one of its members, and recovers that member', async () => {
    const ports = await freePorts(3);
    const file = newFile();
    const peers = `x=127.0.0.1:${ports[0]},y=127.0.0.1:${ports[1]}`;
    const newMembers = () =>
      ['x', 'y'].map((id) => ({ id, peers, dir: newFolder(), config: { ...quiet, cluster_id: 'shop' } }));
    const countAfterWrite = async (members, key) => {
      const apps = await Promise.all(members.map((options) => joinCluster(options)));
      await apps[0].kv.set(key, 1);
      return apps[0].kv.count().finally(() => Promise.all(apps.map(({ stop }) => stop({ graceful: false }))));
    };
    const old = newMembers();
    const restored = newMembers();
    await countAfterWrite(old, 'first');
    await outputIn(old[0].dir, `backup ${file}`);
    for (const { dir, id } of restored) await outputIn(dir, `restore ${file} --id ${id}`);
    expect(await countAfterWrite(restored, 'second')).toBe(2);
    const newcomer = { ...newMembers()[0], id: 'z', peers: `z=127.0.0.1:${ports[2]}` };
    await outputIn(newcomer.dir, `restore ${file} --id z`);
    expect(await countAfterWrite([newcomer], 'alone')).toBe(2);
    await outputIn(old[0].dir, 'recover');
    expect(await countAfterWrite([old[0]], 'third')).toBe(2);
  });
});
