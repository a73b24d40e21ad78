import { existsSync } from 'node:fs';
import { expect, onTestFinished, test } from 'vitest';
import { Cluster } from '../../processes/cluster.mjs';
import { isAlive, statusOf } from '../../processes/family.mjs';
import { Program } from '../../processes/program.mjs';
import { until } from '../../processes/until.mjs';
import { needs } from '../../vitest/platform.ts';

test('a program that fails, or cannot start, is reported with its output', async () => {
  const failing = new Program(process.execPath, ['-e', 'console.error("broken"); process.exitCode = 3']);
  await expect(failing.succeeds()).rejects.toThrow(/ended with code 3:\nbroken/);
  await expect(failing.prints(/ready/)).rejects.toThrow(/without printing \/ready\/:\nbroken/);
  await expect(new Program('/no/such/program', []).succeeds()).rejects.toThrow('ENOENT');
});

test('killing a detached program also ends what it has started', async ({ skip }) => {
  needs('/proc')({ skip });
  const shell = new Program('sh', ['-c', 'sleep 60 & echo $!; wait'], { detached: true });
  const child = statusOf(Number((await shell.prints(/\d+/))[0]));
  expect(isAlive(child)).toBe(true);
  await shell.kill();
  await until('the child has ended', () => !isAlive(child));
});

test('members answer, fail and restart in their places, and their cluster leaves nothing', async () => {
  const cluster = await Cluster.start(new URL('member.mjs', import.meta.url), { size: 2, settings: { version: 1 } });
  onTestFinished(() => cluster.stop());
  const member = cluster.member(await cluster.leader());
  const plan = await member.call('plan');
  expect(plan).toMatchObject({ id: 'n2', version: 1, peers: [{ id: 'n1' }, { id: 'n2', port: plan.port }] });
  await expect(member.call('misspelt')).rejects.toThrow('n2: Error: there is no method "misspelt"');
  expect((await member.attempt('hang', [], 1)).error).toMatchObject({ code: 'NO_REPLY', indeterminate: true });
  const pending = member.attempt('hang', []);
  await cluster.kill('n2');
  expect((await pending).error).toMatchObject({ code: 'EXITED', indeterminate: true });
  expect((await member.attempt('plan', [])).error).toMatchObject({ code: 'DOWN', indeterminate: false });
  await cluster.start('n2', { version: 2 });
  expect(await cluster.member('n2').call('plan')).toEqual({ ...plan, version: 2 });
  await cluster.stop();
  expect([cluster.ids, existsSync(plan.folder)]).toEqual([[], false]);
}, 60_000);
