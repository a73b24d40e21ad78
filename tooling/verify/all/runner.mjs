/** Runs checks one after the other, each in a process group of its own, and reports them. */
import { closeSync, mkdirSync, openSync } from 'node:fs';
import { join } from 'node:path';
import { familyOf, gone, isAlive, signal } from '../../processes/family.mjs';
import { Program } from '../../processes/program.mjs';
import { root } from '../../scripts/lib/workspace.mjs';

/** @typedef {import('./checks.mjs').Check} Check */
/** @typedef {{ outcome: 'passed' | 'failed' | 'skipped' | 'left out', reason?: string, seconds?: number }} Result */
/**
 * @typedef {object} Settings
 * @property {string} logs  The folder that gets each check's output.
 * @property {(line: string) => void} log
 * @property {boolean} maySkip  Otherwise a missing prerequisite is a failure.
 * @property {AbortSignal} interruption  Ends the running check, and fails the remaining ones.
 * @property {number} [graceMs]  How long a check that is ended may take to remove its files and servers.
 */

/** @param {Check[]} checks @param {Settings} settings */
export async function runChecks(checks, settings) {
  mkdirSync(settings.logs, { recursive: true });
  const width = Math.max(...checks.map(({ name }) => name.length));
  const results = [];
  const rows = [];
  for (const check of checks) {
    const result = await resultOf(check, settings);
    const time = result.seconds === undefined ? '' : `${result.seconds} s`;
    const row = [check.name.padEnd(width), result.outcome.padEnd(8), time.padStart(7), result.reason ?? ''];
    results.push({ name: check.name, ...result });
    rows.push(row.join('  ').trimEnd());
    if (time !== '') settings.log(`${check.name}: ${result.outcome}`);
  }
  const outcomes = results.map(({ outcome }) => outcome);
  const totals = ['passed', 'failed', 'skipped', 'left out'].map(
    (kind) => `${outcomes.filter((outcome) => outcome === kind).length} ${kind}`,
  );
  settings.log(['', ...rows, '', totals.join(', ')].join('\n'));
  return { passed: !outcomes.includes('failed'), results };
}

/** @param {Check} check @param {Settings} settings @returns {Promise<Result>} */
async function resultOf(check, settings) {
  if (check.leftOut !== undefined) return { outcome: 'left out', reason: check.leftOut };
  if (settings.interruption.aborted) return { outcome: 'failed', reason: 'interrupted before its start' };
  const lacking = check.needs.filter(({ isMet }) => !isMet()).map(({ what }) => what);
  if (lacking.length > 0)
    return { outcome: settings.maySkip ? 'skipped' : 'failed', reason: `needs ${lacking.join(' and ')}` };

  const file = join(settings.logs, `${check.name}.log`);
  settings.log(`${check.name}: running, see ${file}`);
  const startedAt = performance.now();
  const failure = await failureOf(check, file, settings);
  const seconds = Math.round((performance.now() - startedAt) / 1_000);
  if (failure === undefined) return { outcome: 'passed', seconds };
  return { outcome: 'failed', reason: `${failure}; see ${file}`, seconds };
}

/** Runs a check. Resolves with why it failed, or with undefined. @param {Check} check @param {string} file @param {Settings} settings */
async function failureOf({ args, env, minutes }, file, { interruption, graceMs = 20_000 }) {
  const output = openSync(file, 'w');
  const program = new Program(process.execPath, args, {
    cwd: root,
    // Without this variable, tests skip themselves if a server cannot be installed.
    env: { ...process.env, RAFT_REQUIRE_SERVICES: '1', ...env },
    stdio: ['ignore', output, output],
    detached: true,
  });
  closeSync(output);
  const { pid } = program.child;
  if (pid === undefined) return 'its process could not be started';

  const isInTime = await endsWithin(program.exited, minutes * 60_000, interruption);
  if (!isInTime) {
    // The family includes servers and projects that the check has put into other groups.
    const family = familyOf(pid);
    program.signal('SIGTERM');
    await endsWithin(Promise.all(family.map(gone)), graceMs);
    for (const member of family.filter(isAlive)) signal(member.pid, 'SIGKILL');
  }
  const { code, signal: endedBy } = await program.exited;
  // What a check leaves behind would disturb the next one.
  signal(-pid, 'SIGKILL');
  if (!isInTime) return interruption.aborted ? 'interrupted' : `exceeded its limit of ${minutes} minutes`;
  return code === 0 ? undefined : `ended with ${endedBy ?? `code ${code}`}`;
}

/** @param {Promise<unknown>} work @param {number} ms @param {AbortSignal} [interruption] @returns {Promise<boolean>} */
function endsWithin(work, ms, interruption) {
  return new Promise((resolve) => {
    const finish = (/** @type {boolean} */ hasEnded) => {
      clearTimeout(timer);
      interruption?.removeEventListener('abort', giveUp);
      resolve(hasEnded);
    };
    const giveUp = () => finish(false);
    const timer = setTimeout(giveUp, ms);
    interruption?.addEventListener('abort', giveUp);
    work.then(() => finish(true));
  });
}
