/** Runs the console's tests in Chromium, and checks that a killed leader shows on the page within 3 seconds. */
import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { vitest } from '../lib/programs.mjs';

/** @param {{ root: string }} context */
export async function run({ root }) {
  const folder = await mkdtemp(join(tmpdir(), 'raft-console-'));
  try {
    const file = join(folder, 'figures.json');
    const tests = await vitest(root, 'apps/dashboard', ['console'], { RAFT_CONSOLE_FIGURES: file });
    const { killedLeaderShownMs } = JSON.parse(await readFile(file, 'utf8').catch(() => '{}'));
    return { passed: tests.failed === 0 && killedLeaderShownMs <= 3_000, tests, killedLeaderShownMs };
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}
