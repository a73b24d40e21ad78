import assert from 'node:assert/strict';
import { run } from '@raft/cli';

/** Runs `raft` in this process, because loading it takes long in the guest. @param {string[]} args @param {NodeJS.ProcessEnv} env */
export async function raft(args, env = {}) {
  let output = '';
  const out = (/** @type {string} */ text) => {
    output += text;
  };
  const { signal } = new AbortController();
  const code = await run(args, { out, note: out, progress() {}, ask: assert.fail, isTerminal: false, env, signal });
  assert.equal(code, 0, `raft ${args.join(' ')}: ${output}`);
}
