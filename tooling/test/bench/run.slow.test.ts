import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';
import { root } from '../../scripts/lib/workspace.mjs';

const run = promisify(execFile);

test('the measurement of a cluster works', async () => {
  const args = ['tooling/bench/run.mjs', '--suite', 'cluster', '--quick', '--json', '--clients', '8'];
  const { stdout } = await run(process.execPath, args, { cwd: root });
  const { rows } = JSON.parse(stdout) as { rows: { subject: string; median: { operationsPerSecond: number } }[] };
  expect(rows.map(({ subject }) => subject)).toEqual(['tcp + sqlite + counter']);
  for (const { median } of rows) expect(median.operationsPerSecond).toBeGreaterThan(0);
}, 120_000);
