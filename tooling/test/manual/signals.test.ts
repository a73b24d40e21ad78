import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { root } from '../../scripts/lib/workspace.mjs';
import { blocksIn } from './pages.ts';

const signals = [/['"]SIGINT['"]/, /['"]SIGTERM['"]/];

const files = execFileSync('git', ['ls-files', 'examples', 'apps/cluster/src', 'packages/node/src/join.ts'], {
  cwd: root,
  encoding: 'utf8',
})
  .split('\n')
  .filter((path) => /\.[cm]?[jt]s$/.test(path) && !path.includes('/test/'))
  .map((path) => ({ path, code: readFileSync(join(root, path), 'utf8') }));
const handling = [...blocksIn('js', 'ts'), ...files].filter(
  ({ code }) => /process\.(on|once)\(/.test(code) && signals.some((signal) => signal.test(code)),
);

// Platforms differ: Kubernetes and systemd stop a process with SIGTERM, pm2 and a terminal with SIGINT.
it('each program of the manual and the examples that handles SIGINT or SIGTERM handles both', () => {
  expect(handling.map(({ path }) => path)).toContain('docs/guides/replaced-instances.md');
  const lacking = handling.filter(({ code }) => !signals.every((signal) => signal.test(code)));
  expect(lacking.map(({ path }) => path)).toEqual([]);
});

// Under npm and `node --watch`, one Ctrl-C arrives twice.
it('none of them stops listening at the first signal', () => {
  const listensOnce = /process\.once\((signal|name|['"]SIG(INT|TERM)['"]), (?!\(\) => setTimeout)/;
  expect(handling.filter(({ code }) => listensOnce.test(code)).map(({ path }) => path)).toEqual([]);
});
