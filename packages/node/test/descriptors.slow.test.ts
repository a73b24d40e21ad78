import { execFile } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { describe, expect, it } from 'vitest';
import { freePorts } from '../../../tooling/processes/ports.mjs';
import { newFolder } from '../../../tooling/vitest/folders.ts';

const program = fileURLToPath(new URL('support/few-descriptors.mjs', import.meta.url));

async function outputOf(feature: string, spare: number): Promise<string> {
  const args = ['--nofile=256', process.execPath, program, feature, newFolder(), ...(await freePorts(2)), spare];
  return (await promisify(execFile)('prlimit', args.map(String), { timeout: 100_000 })).stdout.trim();
}

describe.runIf(process.platform === 'linux')('a first use', { timeout: 120_000 }, () => {
  it.each(['a remote client', 'the metrics', 'a traced job'])(
    'of %s without free file descriptors does not break the next one',
    async (feature) => expect(await outputOf(feature, 0)).toBe('works'),
  );

  it('of the metrics works with 3 free file descriptors', async () => {
    expect(await outputOf('the metrics', 3)).toBe('works');
  });
});
