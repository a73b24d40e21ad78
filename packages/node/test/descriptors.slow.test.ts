import { execFile } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { expect, it } from 'vitest';
import { freePorts } from '../../../tooling/processes/ports.mjs';
import { newFolder } from '../../../tooling/vitest/folders.ts';

const program = fileURLToPath(new URL('support/few-descriptors.mjs', import.meta.url));

it.runIf(process.platform === 'linux').each(['a remote client', 'the metrics', 'a traced job'])(
  'after a first use of %s without free file descriptors, the next one works',
  async (feature) => {
    const args = ['--nofile=256', process.execPath, program, feature, newFolder(), ...(await freePorts(2)).map(String)];
    const { stdout } = await promisify(execFile)('prlimit', args, { timeout: 100_000 });
    expect(stdout.trim()).toBe('works');
  },
  120_000,
);
