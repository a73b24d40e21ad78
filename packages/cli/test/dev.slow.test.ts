import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { run } from '@raft/cli';
import { busyPorts, freeBaseFor } from '@raft/cli/launcher';
import { afterEach, beforeEach, expect, onTestFinished, test } from 'vitest';
import { Program } from '../../../tooling/processes/program.mjs';
import { devCluster } from '../src/dev/cluster.js';

/** As it is built, because it starts its nodes from files; `npm test` builds first. */
const program = fileURLToPath(new URL('../dist/cli.js', import.meta.url));
let data: string;

beforeEach(() => {
  data = mkdtempSync(join(tmpdir(), 'raft-dev-test-'));
});
afterEach(() => rmSync(data, { recursive: true, force: true }));

function startDev(args: string[], env: NodeJS.ProcessEnv = {}) {
  const dev = new Program(process.execPath, [program, 'dev', ...args], { env: { ...process.env, ...env } });
  onTestFinished(() => dev.signal('SIGKILL'));
  return {
    dev,
    ended: dev.exited.then(({ code }) => ({ code, output: dev.output })),
    serving: () => dev.prints(/Ctrl-C stops/),
  };
}

/** A command that starts no node, in this process. */
async function raft(...args: string[]) {
  let output = '';
  const print = (text: string) => {
    output += text;
  };
  const io = { out: print, note: print, progress() {}, isTerminal: false, env: {}, ask: async () => '' };
  return { code: await run(args, { ...io, signal: new AbortController().signal }), output };
}

test('serves until Ctrl-C, and keeps data and ports between runs with --data', async () => {
  const base = await freeBaseFor(devCluster.layout, 1);
  const endpoint = ['-e', `http://127.0.0.1:${base}/consensus`];
  const first = startDev(['--nodes', '1', '--port', String(base), '--data', data]);
  await first.serving();
  expect(await raft(...endpoint, 'apply', 'set', '{"key":"k","value":"kept"}')).toMatchObject({ code: 0 });
  expect((await raft('dev', '--data', data, '--fresh')).output).toContain('another cluster runs on');
  first.dev.signal('SIGINT');
  expect(await first.ended).toMatchObject({ code: 0, output: expect.stringContaining('the data is kept') });
  expect((await first.ended).output).toContain(`console: ${endpoint[1]}/dashboard`);
  expect(await busyPorts(devCluster.layout(1, base))).toEqual([]);

  expect(await raft('dev', '--data', data, '--nodes', '3')).toEqual({
    code: 1,
    output: expect.stringContaining(`belongs to 1 node at --port ${base}`),
  });
  const second = startDev(['--data', data]);
  await second.serving();
  expect((await raft(...endpoint, 'read', '{"type":"get","key":"k"}')).output).toContain('"kept"');
  // Its nodes stop even when it cannot tell them to.
  second.dev.signal('SIGKILL');
  await expect.poll(() => busyPorts(devCluster.layout(1, base)), { timeout: 15_000 }).toEqual([]);
}, 60_000);
