import { execFile } from 'node:child_process';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { expect, onTestFinished, test } from 'vitest';
import { startFloor } from '../../bench/subjects/floor.mjs';
import { root } from '../../scripts/lib/workspace.mjs';
import { newFolder } from '../../vitest/folders.ts';

const run = promisify(execFile);

test('the measurement of a cluster works', async () => {
  const args = ['tooling/bench/run.mjs', '--suite', 'cluster', '--quick', '--json', '--clients', '8'];
  const { stdout } = await run(process.execPath, args, { cwd: root });
  const { rows } = JSON.parse(stdout) as { rows: { subject: string; median: { operationsPerSecond: number } }[] };
  expect(rows.map(({ subject }) => subject)).toEqual(['tcp + sqlite + counter']);
  for (const { median } of rows) expect(median.operationsPerSecond).toBeGreaterThan(0);
}, 120_000);

test('the chosen rows of interfaces are measured beside their floors, for each checkout', async () => {
  const rows = ['definition-10', 'map-read', 'admin-read', 'forward-write-large', 'cli-status'];
  const args = ['tooling/bench/run.mjs', '--suite', 'interfaces', '--quick', '--json', '--against', root, '--rows'];
  const { stdout } = await run(process.execPath, [...args, rows.join()], { cwd: root });
  const { results } = JSON.parse(stdout);
  expect(results.map(({ id }) => id)).toEqual(rows);
  for (const { floor, builds } of results) {
    expect([floor, ...builds].map(({ cpuMicros }) => cpuMicros > 0)).toEqual([true, true, true]);
  }
  await expect(run(process.execPath, [...args, 'admn'], { cwd: root })).rejects.toThrow('unknown row "admn"');
}, 120_000);

test('the program without Raft ends a write only when a follower has stored it', async () => {
  const subject = await startFloor(newFolder());
  onTestFinished(subject.stop);
  const load = () => subject.load({ operation: 'put', clients: 1, bytes: 256, durationMs: 50 });
  const [, first, second] = subject.members;
  first.worker.signal('SIGSTOP');
  expect((await load()).operations).toBeGreaterThan(0);
  second.worker.signal('SIGSTOP');
  await sleep(100);
  const waiting = load();
  expect(await Promise.race([waiting, sleep(500, 'waits')])).toBe('waits');
  second.worker.signal('SIGCONT');
  expect(await waiting).toMatchObject({ operations: 1, failures: 0 });
}, 120_000);
