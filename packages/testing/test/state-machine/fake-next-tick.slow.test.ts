import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { expect, it, onTestFinished } from 'vitest';
import { bundle } from '../../../../tooling/vitest/bundle.mjs';

it('the kit passes a right state machine and finds a late capture although nextTick is faked', async () => {
  const program = await bundle(new URL('fake-next-tick.ts', import.meta.url));
  onTestFinished(program.remove);
  const { stdout } = await promisify(execFile)(process.execPath, [program.file], { timeout: 50_000 });
  const { right, late } = JSON.parse(stdout);
  expect(right).toEqual([]);
  expect(late).toContain('captures the state at the call, even if the first step of the stream is slow');
});
