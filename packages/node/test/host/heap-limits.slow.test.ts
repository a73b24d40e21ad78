import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { outputOf } from '../../../../tooling/processes/command.mjs';

const MiB = 1024 * 1024;

/** Prints the default quota of a map in the main thread, and that of the member in its own. */
const program = `
  import { KvStateMachine } from '@raft/kv';
  import { joinCluster } from '@raft/node';
  const { kv, stop } = await joinCluster({ dir: process.argv[1], config: { storage: { type: 'memory' }, observability: { logging: { level: 'error' } } } });
  console.log(JSON.stringify({ main: new KvStateMachine().quotaUsage().quotaBytes, member: (await kv.usage()).limits.quotaBytes }));
  await stop();
`;

describe('the quota is a quarter of the old space', () => {
  it.each([
    { flags: ['--max-old-space-size=256'], NODE_OPTIONS: '' },
    { flags: ['--max-semi-space-size=128'], NODE_OPTIONS: '--max_old_space_size=256' },
    { flags: ['--max-old-space-size=256', '--max-semi-space-size=1'], NODE_OPTIONS: '--max-old-space-size=100' },
    { flags: ['--max-heap-size=280', '--max-semi-space-size=8'], NODE_OPTIONS: '' },
  ])('for $flags and NODE_OPTIONS=$NODE_OPTIONS', async ({ flags, NODE_OPTIONS }) => {
    const dir = mkdtempSync(join(tmpdir(), 'raft-heap-'));
    onTestFinished(() => rmSync(dir, { recursive: true }));
    const args = [...flags, '--no-warnings', '--input-type=module', '-e', program, dir];
    const output = await outputOf(process.execPath, args, { cwd: import.meta.dirname, env: { NODE_OPTIONS } });
    expect(JSON.parse(output)).toEqual({ main: 64 * MiB, member: 64 * MiB });
  });
});
