/**
 * 100,000 calls at once on a cluster without a quorum, in real time: over TCP, with SQLite on the disk.
 *
 *   node tooling/verify/run.mjs overload [--calls N]
 *
 * Once each on a node that knows that it has no leader, and on a leader and a follower that have not noticed yet. Passes when
 * every call settled at its deadline with a typed error, no more commands were applied than were reported as
 * indeterminate, one more call was rejected at once, memory stayed bounded, the cluster worked as soon as the others were back, stopping in the middle
 * of everything settled everything, and the process then ended by itself: no timer, socket or handle was left.
 */
import { spawn } from 'node:child_process';
import { join } from 'node:path';
import { checkArguments, forms, readArguments } from '../../scripts/lib/arguments.mjs';

/** An idle process exits at once, unless a handle has leaked. */
const endsWithinMs = 10_000;

/** How late any timer may be in a process that collects its garbage, on a machine that is shared. */
const timerSlackMs = 100;

/** @param {{ root: string, args: string[] }} context */
export async function run({ root, args }) {
  const usage = 'usage: npm run verify -- overload [--calls N]';
  const { values } = readArguments(usage, { args, options: { calls: { type: 'string', default: '100000' } } });
  checkArguments({ calls: values.calls }, forms.count, usage);
  const program = join(root, 'tooling', 'verify', 'overload', 'cluster.mjs');
  const runs = [];
  for (const role of ['leaderless', 'leader', 'follower']) {
    const figures = await measure(program, [values.calls, role]);
    runs.push({ role, checks: check(role, figures), ...figures });
  }
  return { passed: runs.every(({ checks }) => Object.values(checks).every(Boolean)), runs };
}

/** @param {string} role @param {any} figures */
function check(role, figures) {
  const { calls, settled, indeterminate } = figures;
  return {
    allTyped: settled.untyped === undefined,
    proposedOnlyToALeader: role === 'leaderless' ? settled.RAFT_ELECTION_TIMEOUT === calls : indeterminate > 0,
    oneMoreRefused: figures.refused.RAFT_OVERLOADED === 1,
    atTheirDeadline: figures.latestAfterDeadlineMs < timerSlackMs,
    // About a kilobyte for each call and its promise.
    memoryBounded: figures.heapWaitingMiB - figures.heapBeforeMiB < 100 + calls / 500,
    nothingElseHappened: figures.applied <= indeterminate,
    endedByItself: figures.endedByItself,
  };
}

/**
 * @param {string} program
 * @param {string[]} args
 * @returns {Promise<any>}
 */
function measure(program, args) {
  return new Promise((resolve, reject) => {
    const child = spawn(process.execPath, ['--expose-gc', program, ...args], { stdio: ['ignore', 'pipe', 'inherit'] });
    let text = '';
    let endedByItself = true;
    /** @type {NodeJS.Timeout | undefined} */
    let timer;
    child.stdout.setEncoding('utf8').on('data', (part) => {
      text += part;
      timer ??= setTimeout(() => {
        endedByItself = false;
        child.kill('SIGKILL');
      }, endsWithinMs);
    });
    child.on('error', reject);
    child.on('close', (code) => {
      clearTimeout(timer);
      if (text === '') reject(new Error(`the cluster exited with code ${code} and no output`));
      else resolve({ ...JSON.parse(text), endedByItself: endedByItself && code === 0 });
    });
  });
}
