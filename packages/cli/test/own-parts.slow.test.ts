import { createReadStream, readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { memoryStorage, RaftNode } from '@raft/core';
import { joinCluster } from '@raft/node';
import { tcpTransport } from '@raft/transport-tcp';
import { expect, it, onTestFinished, vi } from 'vitest';
import { freePorts } from '../../../tooling/processes/ports.mjs';
import { newFolder } from '../../../tooling/vitest/member-setting.ts';
import { raft } from './support/shell.ts';

it('a member with its own store is operated through its port, and never starts empty after a restore', async () => {
  const dir = newFolder();
  const file = join(newFolder(), 'backup');
  const [adminPort] = await freePorts(1);
  {
    await using member = await joinCluster({ dir, adminPort, thread: false, storage: memoryStorage() });
    await member.kv.set('greeting', 'hello');
    for (const line of ['status', 'why', 'kv get greeting', 'queue list', 'recover', `backup ${file}`]) {
      const { notes } = await raft(['--dir', dir, ...line.split(' ')]);
      expect(notes, line).toContain('given in code');
      expect(notes, line).not.toContain('not running');
    }
    expect((await raft(['--endpoint', `127.0.0.1:${adminPort}`, 'backup', file])).code).toBe(0);
  }
  const { code, notes } = await raft(['--dir', dir, 'restore', file, '--yes']);
  expect(code, notes).toBe(0);
  const storage = memoryStorage();
  await expect(joinCluster({ dir, thread: false, storage })).rejects.toThrow('would start empty');
  await RaftNode.restore(createReadStream(file), storage);
  await using restored = await joinCluster({ dir, thread: false, storage });
  expect((await restored.kv.get('greeting')).value).toBe('hello');
}, 120_000);

it('the store that a member has left for its own is not backed up, until the member has run on it again', async () => {
  const dir = newFolder();
  const file = join(newFolder(), 'backup');
  const backUp = () => raft(['--dir', dir, 'backup', file]);
  await (await joinCluster({ dir, thread: false })).stop();
  expect((await backUp()).code).toBe(0);
  for (const name of readdirSync(dir).filter((one) => one.startsWith('raft.db'))) rmSync(join(dir, name));
  expect((await raft(['--dir', dir, 'restore', file, '--yes'])).code).toBe(0);
  const storage = memoryStorage();
  await RaftNode.restore(createReadStream(file), storage);
  const refused = { code: 1, notes: expect.stringContaining('last ran on a store that is given in code') };
  {
    await using member = await joinCluster({ dir, thread: false, storage });
    await member.kv.set('only', 'in its own store');
    expect(await backUp()).toMatchObject(refused);
  }
  expect(await backUp()).toMatchObject(refused);
  await (await joinCluster({ dir, thread: false })).stop();
  expect((await backUp()).code).toBe(0);
}, 120_000);

it('a member with its own store does not start empty after a recovery', async () => {
  const dir = newFolder();
  await (await joinCluster({ dir, thread: false })).stop();
  const { code, notes } = await raft(['--dir', dir, 'recover', '--yes']);
  expect(code, notes).toBe(0);
  await expect(joinCluster({ dir, thread: false, storage: memoryStorage() })).rejects.toThrow('would start empty');
}, 120_000);

it.each([
  [{}, []],
  [{ config: { bind_addr: '127.0.0.2' } }, ['bind_addr has no effect']],
])('joinCluster with parts of its own and %j prints %j', async (options, expected) => {
  const write = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  onTestFinished(() => write.mockRestore());
  const [port] = await freePorts(1);
  const parts = { thread: false, storage: memoryStorage(), transport: tcpTransport({ host: 'localhost', port }) };
  await using _ = await joinCluster({ id: 'a', peers: `a=127.0.0.1:${port}`, dir: newFolder(), ...parts, ...options });
  const printed = write.mock.calls.map(([line]) => String(line)).filter((line) => line.includes('given in code'));
  expect(printed).toEqual(expected.map((text) => expect.stringContaining(text)));
});

it('joinCluster does not start with a secret that its own transport lacks', async () => {
  const parts = { thread: false, transport: tcpTransport({ host: '127.0.0.1', port: 0 }) };
  const options = { id: 'a', peers: 'a=127.0.0.1:1', dir: newFolder(), secret: 'a secret that is long enough' };
  await expect(joinCluster({ ...options, ...parts })).rejects.toThrow(
    'security.cluster_secret must agree with the transport',
  );
});
