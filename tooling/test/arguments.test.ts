import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { root } from '../scripts/lib/workspace.mjs';

const run = (script: string, args: string) =>
  spawnSync(process.execPath, [script, ...args.split(' ')], { cwd: root, encoding: 'utf8', timeout: 30_000 });

test.each([
  ['tooling/bench/run.mjs', '--suite cluster --rounds five', '--rounds must be an integer above 0, not "five"'],
  ['tooling/bench/run.mjs', '--suite cluster --seconds 0.0', '--seconds must be a number above 0'],
  ['tooling/bench/run.mjs', '--suite cluster --against missing', 'missing is not a built checkout'],
  ['tooling/chaos/run.mjs', '--seconds 1 --transport udp', '--transport must be grpc or tcp'],
  ['tooling/verify/run.mjs', 'upgrade --stor lmdb', "Unknown option '--stor'"],
  ['tooling/scripts/release.mjs', '--scope acme', '--scope must be like @acme'],
  ['tooling/services/run.mjs', 'install postgress', 'unknown: install postgress'],
  ['tooling/scripts/new-package.mjs', '--ap', "Unknown option '--ap'"],
  ['packages/testing/dist/simulator/cli.js', '--seeds many', '--seeds must be an integer'],
])('%s %s fails with the problem and the usage', (script, args, problem) => {
  const { status, stderr } = run(script, args);
  expect(status).toBe(2);
  expect(stderr).toContain(problem);
  expect(stderr).toMatch(/^(usage: |npm run )/m);
  expect(stderr).not.toMatch(/\n\s+at /);
});

test.each(['tooling/bench/run.mjs', 'packages/testing/dist/simulator/cli.js'])(
  '%s --help prints the usage',
  (script) => {
    expect(run(script, '--help')).toMatchObject({ status: 0, stdout: expect.stringContaining('--json'), stderr: '' });
  },
);
