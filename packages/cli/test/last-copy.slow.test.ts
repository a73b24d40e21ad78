import { cpSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { joinCluster } from '@raft/node';
import { expect, it, onTestFinished } from 'vitest';
import { freePorts } from '../../../tooling/processes/ports.mjs';
import { newFolder, program, quiet } from '../../../tooling/vitest/member-setting.ts';
import { raft } from './support/shell.ts';

async function twoMembers() {
  const ports = await freePorts(2);
  const peers = `x=127.0.0.1:${ports[0]},y=127.0.0.1:${ports[1]}`;
  return ['x', 'y'].map((id) => ({ id, peers, dir: newFolder(), config: quiet }));
}

/** Restores the backup into a new cluster of one, and reads the key there. */
async function valueIn(file: string): Promise<unknown> {
  const dir = join(newFolder(), 'restored');
  expect(await raft(['--dir', dir, 'restore', file, '--id', 'a', '--yes'])).toMatchObject({ code: 0 });
  await using app = await joinCluster({ dir, config: quiet });
  return (await app.kv.get('kept'))?.value;
}

it('without a quorum, the commands advise a backup first, and that backup works', async () => {
  const members = await twoMembers();
  const [{ dir }] = members;
  const run = (...args: string[]) => raft(['--dir', dir, ...args]);
  const [survivor, lost] = await Promise.all(members.map((options) => joinCluster(options)));
  onTestFinished(() => survivor.stop({ graceful: false }));
  await survivor.kv.set('kept', 'yes');
  await lost.stop({ graceful: false });

  const backupFirst = /^(?:(?!\bstop\b).)*backup FILE --stale.* another machine.*\bstop\b/s;
  await expect.poll(async () => (await run('why')).out).toMatch(backupFirst);
  expect((await run('status')).notes).toMatch(backupFirst);
  await expect.poll(async () => (await run('leader')).notes).toMatch(backupFirst);
  expect((await run('recover')).notes).toMatch(backupFirst);
  const stale = join(newFolder(), 'backup');
  expect(await run('backup', stale, '--stale')).toMatchObject({ code: 0 });
  expect(await valueIn(stale)).toBe('yes');
}, 120_000);

it('a survivor that has applied nothing since its restart is to be copied while it runs, and the copy has its log', async () => {
  const members = await twoMembers();
  const [{ dir }] = members;
  const apps = await Promise.all(members.map((options) => joinCluster(options)));
  await apps[0].kv.set('kept', 'yes');
  await Promise.all(apps.map(({ stop }) => stop({ graceful: false })));
  await using _restarted = program(members[0], 'await raft.joinCluster(options);');
  await expect.poll(async () => (await raft(['--dir', dir, 'why'])).out).toContain('--stale');

  const { notes } = await raft(['--dir', dir, 'backup', join(newFolder(), 'backup'), '--stale']);
  expect(notes).toMatch(/^(?:(?!\bstop\b).)*to another machine while it runs/s);
  const copy = join(newFolder(), 'copy');
  cpSync(dir, copy, { recursive: true, filter: (path) => !statSync(path).isSocket() });
  const file = join(newFolder(), 'backup');
  expect(await raft(['--dir', copy, 'backup', file, '--stale'])).toMatchObject({ code: 0 });
  expect(await valueIn(file)).toBe('yes');
}, 120_000);
