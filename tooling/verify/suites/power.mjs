/**
 * Cuts the power at every flush of a disk. Each subject runs once in a virtual machine, which logs the writes to its disk.
 * The host then checks the files as they were at each flush. Needs Debian on x64, with qemu and e2fsprogs.
 */
import { createHash } from 'node:crypto';
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { checkArguments, forms, readArguments, rejectArguments } from '../../scripts/lib/arguments.mjs';
import { checksumsIn } from '../power/checksums.mjs';
import { createDisk, cutsOf, tool } from '../power/disk.mjs';
import { cache, recordInGuest } from '../power/guest.mjs';
import { loadSubject, subjectNames } from '../power/subject.mjs';

/** @typedef {(line: string) => void} Log */

const usage = `usage: npm run verify -- power [SUBJECT…] [--torn SEED]\nsubjects: ${subjectNames.join(', ')}`;

/** @param {{ args: string[], log: Log }} context */
export async function run({ args, log }) {
  const { values, positionals } = readArguments(usage, {
    args,
    allowPositionals: true,
    options: { torn: { type: 'string' } },
  });
  checkArguments(values, forms.integer, usage);
  const names = positionals.length > 0 ? [...new Set(positionals)] : subjectNames;
  for (const name of names) if (!subjectNames.includes(name)) rejectArguments(`unknown subject "${name}"`, usage);
  if (!canRun())
    return {
      passed: false,
      error: 'this check needs Debian on x64, after "apt-get install qemu-system-x86 e2fsprogs"',
    };

  mkdirSync(cache, { recursive: true });
  const scratch = mkdtempSync(join(cache, 'run-'));
  // In memory, the syncs of the checked members cost nothing.
  const disks = mkdtempSync('/dev/shm/raft-power-');
  for (const folder of [scratch, disks]) process.once('exit', () => rmSync(folder, { recursive: true, force: true }));
  for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => process.exit(1));
  await recordInGuest({ names, drives: names.map((name) => createDisk(join(disks, name))), scratch, log });
  /** @type {Record<string, { passed: boolean }>} */
  const subjects = {};
  for (const name of names) subjects[name] = await checkCuts(name, join(disks, name), values.torn, log);
  return { passed: Object.values(subjects).every(({ passed }) => passed), ...subjects };
}

function canRun() {
  try {
    for (const name of ['qemu-system-x86_64', 'debugfs', 'apt-get']) tool('which', name);
    return process.arch === 'x64';
  } catch {
    return false;
  }
}

/** @param {string} name @param {string} folder @param {string | undefined} seed @param {Log} log */
async function checkCuts(name, folder, seed, log) {
  const { check, mustFailWith } = await loadSubject(name);
  const [disk, kept] = [join(folder, 'files'), join(cache, 'failed', name)];
  rmSync(kept, { recursive: true, force: true });
  let draws = 0;
  const survives = () => seed !== undefined && createHash('sha1').update(`${seed} ${draws++}`).digest().readInt8() < 0;
  const checked = new Set();
  /** @type {string[]} */
  const errors = [];
  let cuts = 0;
  for (const { states, extract } of cutsOf(folder, survives)) {
    cuts++;
    for (const state of states) {
      extract(disk);
      // Many flushes change no file, because the journal's commit follows them.
      const situation = JSON.stringify([state, checksumsIn(disk)]);
      if (checked.has(situation)) continue;
      checked.add(situation);
      const error = await check(disk, state).then(() => undefined, String);
      if (error === undefined) continue;
      const failure = `${state.step}: ${error}`;
      const isRepeated = errors.includes(failure);
      errors.push(failure);
      if (isRepeated || mustFailWith !== undefined) continue;
      extract(join(kept, `${cuts}`));
      log(`FAILED ${name}, ${failure}\n  the files are in ${kept}/${cuts}`);
    }
  }
  const passed = mustFailWith ? errors.some((error) => mustFailWith.test(error)) : cuts > 0 && errors.length === 0;
  log(`${name}: ${cuts} cuts, ${errors.length} failures${mustFailWith ? `; some must match ${mustFailWith}` : ''}`);
  return { passed, cuts, checks: checked.size, failures: errors.length };
}
