import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { adminServer } from '@raft/admin-http';
import { memoryStorage, RaftNode } from '@raft/core';
import { KvClient, KvStateMachine } from '@raft/kv';
import { joinCluster } from '@raft/node';
import { encryptedStorage } from '@raft/security';
import { afterAll, expect, it, vi } from 'vitest';
import { newFolder, quiet } from '../../../tooling/vitest/member-setting.ts';
import { TestCluster } from '../../../tooling/vitest/test-cluster.ts';
import { raft } from './support/shell.js';

const key = 'ab'.repeat(32);
const cluster = await new TestCluster((place) => ({
  node: new RaftNode({
    ...place,
    storage: encryptedStorage(memoryStorage(), { key }),
    stateMachine: new KvStateMachine(),
  }),
})).start(['a']);
const { node } = cluster.leader;
await new KvClient(node).set('password', 'hunter2');
const server = adminServer(node, { port: 0, config: () => ({ security: { enable_encryption: true } }) });
await server.start();
afterAll(() => server.stop({ timeoutMs: 0 }).then(cluster.stop));

const env = { RAFT_ENDPOINT: server.url };
const rejected = { code: 1, out: '', notes: expect.stringMatching(/--backup-key.*--plain/) };

it('writes no backup of an encrypted node without a key or --plain', async () => {
  const folder = newFolder();
  const file = join(folder, 'a.backup');
  for (const words of [[file], [file, '--stale'], [file, '--dry-run'], ['-']]) {
    expect(await raft(['backup', ...words], env), words.join()).toMatchObject(rejected);
  }
  expect(readdirSync(folder)).toEqual([]);
});

it('asks for the configuration of a node whose status does not say whether it is encrypted', async () => {
  using _old = vi.spyOn(node, 'isEncrypted', 'get').mockReturnValue(undefined);
  expect(await raft(['backup', '-'], env)).toMatchObject(rejected);
});

it('--plain overrides the variable of the key, and conflicts with its flag', async () => {
  const folder = newFolder();
  const [file, keyFile] = [join(folder, 'a.backup'), join(folder, 'key')];
  writeFileSync(keyFile, key);
  const isReadableWith = async (...flags: string[]): Promise<boolean> => {
    expect((await raft(['backup', file, ...flags], { ...env, RAFT_BACKUP_KEY: keyFile })).code).toBe(0);
    return readFileSync(file).includes('hunter2');
  };
  expect([await isReadableWith(), await isReadableWith('--plain')]).toEqual([false, true]);
  expect((await raft(['backup', file, '--plain', '--backup-key', keyFile], env)).code).not.toBe(0);
});

it('writes no plain backup of an encrypted member by its directory, running or stopped', async () => {
  const dir = newFolder();
  const security = { enable_encryption: true, encryption_key: key };
  const backUp = () =>
    raft(['backup', '-', '--dir', dir], {
      RAFT_SECURITY__ENABLE_ENCRYPTION: 'true',
      RAFT_SECURITY__ENCRYPTION_KEY: key,
    });
  await using member = await joinCluster({ dir, config: { ...quiet, security } });
  expect(await backUp()).toMatchObject(rejected);
  await member.stop();
  expect(await backUp()).toMatchObject(rejected);
}, 60_000);
