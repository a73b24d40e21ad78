import { execFileSync } from 'node:child_process';
import { Program } from './program.mjs';

/** @param {string} script */
export const sh = (script) => execFileSync('sh', ['-ec', script], { encoding: 'utf8' });

/**
 * Runs a Node program in network, mount and process namespaces of its own: it reaches nothing outside, and all that it
 * starts ends with it. Needs root. Resolves with the program's one message.
 * @param {string} program
 * @param {string[]} args
 * @returns {Promise<Record<string, unknown>>}
 */
export async function runIsolated(program, args) {
  if (process.getuid?.() !== 0) throw new Error('this check creates network namespaces: run it as root');
  const unshare = ['unshare', '--net', '--mount', '--pid', '--fork', '--kill-child', '--mount-proc'];
  const { child, exited } = new Program(
    'setpriv',
    ['--pdeathsig=KILL', '--', ...unshare, process.execPath, program, ...args],
    {
      stdio: ['ignore', 'inherit', 'inherit', 'ipc'],
    },
  );
  /** @type {Record<string, unknown>} */
  let result = { passed: false, error: 'the check ended without a result' };
  child.on('message', (message) => {
    result = /** @type {Record<string, unknown>} */ (message);
  });
  await exited;
  return result;
}
