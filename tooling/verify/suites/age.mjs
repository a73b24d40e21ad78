/** Ages each store, and a cluster with a constant live state. No figure may be larger in the last third of the rounds than in the middle one. */
import { randomInt } from 'node:crypto';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Worker } from '../../processes/worker.mjs';
import { readArguments, rejectArguments } from '../../scripts/lib/arguments.mjs';
import { startService } from '../../services/index.mjs';
import { compareThirds } from '../age/growth.mjs';

/** @typedef {{ round(round: number): import('../age/growth.mjs').Figures }} Part */

const parts = ['sqlite', 'level', 'rocksdb', 'lmdb', 'postgres', 'cluster'];
/** These mostly wait, for autovacuum or for lifetimes to end, so they run beside the others. */
const waitingParts = ['postgres', 'cluster'];
const rounds = 63;
const roundTimeoutMs = 180_000;

const usage = `usage: npm run verify -- age [PART...] [options]
  --seed N    repeats the data, names and leaders of a run (default: a new seed)
  --verbose   prints the figures of each round
parts: ${parts.join(', ')}`;

/** @param {{ args: string[], log: (line: string) => void }} ctx */
export async function run({ args, log }) {
  const { values, positionals } = readArguments(usage, {
    args,
    allowPositionals: true,
    options: { seed: { type: 'string' }, verbose: { type: 'boolean' } },
  });
  const unknown = positionals.find((name) => !parts.includes(name));
  if (unknown !== undefined) rejectArguments(`unknown part "${unknown}"`, usage);
  const seed = Number(values.seed ?? randomInt(2 ** 31));
  if (!Number.isSafeInteger(seed)) rejectArguments('--seed must be an integer', usage);
  log(`Seed ${seed}. The figures are the means of the middle and the last third of ${rounds} rounds.`);

  /** @type {string[]} */
  const failed = [];
  const check = async (/** @type {string} */ part) => {
    const startedAt = performance.now();
    try {
      const figures = compareThirds(await age(part, seed, values.verbose ? log : () => {}));
      log(`${part}, ${Math.round((performance.now() - startedAt) / 1_000)} s`);
      for (const { name, middle, last, isLevel } of figures) {
        log(`  ${name}: ${middle.toLocaleString('en')}, ${last.toLocaleString('en')}${isLevel ? '' : '  GROWS'}`);
        if (!isLevel) failed.push(`${part}: ${name}`);
      }
    } catch (error) {
      log(`${part} FAILED: ${error}`);
      failed.push(part);
    }
  };
  const chosen = parts.filter((part) => positionals.length === 0 || positionals.includes(part));
  const waiting = chosen.filter((part) => waitingParts.includes(part)).map(check);
  for (const part of chosen.filter((part) => !waitingParts.includes(part))) await check(part);
  await Promise.all(waiting);
  return { passed: failed.length === 0, seed, failed };
}

/**
 * Runs a part in a process of its own, and returns the figures of each round.
 * @param {string} part
 * @param {number} seed
 * @param {(line: string) => void} log
 */
async function age(part, seed, log) {
  const server = part === 'postgres' ? await startService('postgres') : undefined;
  const folder = await mkdtemp(join(tmpdir(), 'raft-age-'));
  const program = new URL(part === 'cluster' ? '../age/cluster.mjs' : '../age/store.mjs', import.meta.url);
  const env = { RAFT_AGE_PLAN: JSON.stringify({ part, place: server?.url ?? folder, seed }) };
  /** @type {Worker<Part>} */
  const worker = new Worker(part, program, { execArgv: ['--expose-gc', '--no-concurrent-array-buffer-sweeping'], env });
  try {
    const figures = [];
    for (let round = 1; round <= rounds; round++) {
      const { value, error } = await worker.attempt('round', [round], roundTimeoutMs);
      if (error !== undefined) throw new Error(`round ${round}: ${error.details ?? error.message}`);
      log(`${part} ${round}: ${JSON.stringify(value)}`);
      figures.push(value);
    }
    return figures;
  } finally {
    await worker.kill();
    await server?.stop();
    await rm(folder, { recursive: true, force: true });
  }
}
