import { Session } from 'node:inspector/promises';
import * as engine from '@raft/core';
import { runSeed } from '@raft/testing/simulator';
import * as wire from '@raft/wire';
import { short, whole } from '../lib/numbers.mjs';
import { summarise } from '../lib/profile.mjs';

/** For the list of suites and the report. */
export const about =
  "The simulator on one core: steps per second, and the most expensive functions. A step is a message, a timer or a completed disk operation, including the node's work and the checks after it.";

const seeds = 20;
/** Functions in the table. */
const shown = 15;

/** @param {import('../run.mjs').Context} context @returns {Promise<import('../run.mjs').Result>} */
export async function run({ quick, log }) {
  const options = { engine, wire };
  // The first seeds are slower: their code is compiled meanwhile.
  for (let seed = 1; seed <= (quick ? 1 : 3); seed++) await runSeed(seed, options);
  const session = new Session();
  session.connect();
  await session.post('Profiler.enable');
  await session.post('Profiler.start');
  const before = process.cpuUsage();
  let steps = 0;
  for (let seed = 1; seed <= (quick ? 1 : seeds); seed++) {
    steps += (await runSeed(seed, options)).steps;
    log(`seed ${seed}: ${steps} steps so far`);
  }
  const { user, system } = process.cpuUsage(before);
  const { profile } = await session.post('Profiler.stop');
  session.disconnect();
  // The inspector's types leave open what it always gives.
  const { busyMicros, functions } = summarise(/** @type {import('../lib/profile.mjs').CpuProfile} */ (profile));
  const microsPerStep = (user + system) / steps;
  const most = functions.slice(0, shown).map(({ name, amount }) => ({ name, share: amount / busyMicros }));
  return {
    data: { steps, microsPerStep, stepsPerSecond: 1e6 / microsPerStep, functions: most },
    tables: [
      {
        title: 'One core',
        head: ['steps', 'steps/s', 'CPU µs per step'],
        rows: [[whole(steps), whole(1e6 / microsPerStep), short(microsPerStep)]],
      },
      {
        title: 'Functions that take the most time themselves',
        head: ['function', 'share'],
        rows: most.map(({ name, share }) => [name, `${(100 * share).toFixed(1)} %`]),
      },
    ],
  };
}
