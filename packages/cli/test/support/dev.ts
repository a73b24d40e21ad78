import { fileURLToPath } from 'node:url';
import { run } from '@raft/cli';
import { onTestFinished } from 'vitest';
import { Program } from '../../../../tooling/processes/program.mjs';

/** As it is built, because it starts its nodes from files; `npm test` builds first. */
const program = fileURLToPath(new URL('../../dist/cli.js', import.meta.url));

export function startDev(args: string[], env: NodeJS.ProcessEnv = {}) {
  const dev = new Program(process.execPath, [program, 'dev', ...args], { env: { ...process.env, ...env } });
  onTestFinished(() => dev.signal('SIGKILL'));
  return {
    dev,
    ended: dev.exited.then(({ code }) => ({ code, output: dev.output })),
    serving: () => dev.prints(/Ctrl-C stops/),
  };
}

/** A command that starts no node, in this process. */
export async function raft(...args: string[]) {
  let output = '';
  const print = (text: string) => {
    output += text;
  };
  const io = { out: print, note: print, progress() {}, isTerminal: false, env: {}, ask: async () => '' };
  return { code: await run(args, { ...io, signal: new AbortController().signal }), output };
}
