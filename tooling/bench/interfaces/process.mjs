/** One setup, in a process of its own. */
import { readFileSync } from 'node:fs';
import { serve } from '../../processes/serve.mjs';
import { instruments } from '../lib/instruments.mjs';
import { runLoad } from '../lib/load.mjs';
import { definitions } from './definitions.mjs';
import { http } from './http.mjs';
import { machines } from './machines.mjs';
import { starts } from './starts.mjs';
import { stores } from './stores.mjs';

const setups = { ...machines, ...definitions, ...http, ...stores, ...starts };

/** @type {import('./parts.mjs').Operation} */
let operation;

/** The CPU time of the children that have ended. Linux counts it in hundredths of a second. */
function childrenMicros() {
  const fields = readFileSync('/proc/self/stat', 'utf8').split(') ').at(-1)?.split(' ') ?? [];
  return 10_000 * (Number(fields[13]) + Number(fields[14]));
}

const methods = {
  ...instruments,
  usage() {
    const own = instruments.usage();
    return { ...own, cpuMicros: own.cpuMicros + childrenMicros() };
  },
  /** @param {SetupName} name @param {import('./parts.mjs').Plan} plan */
  async start(name, plan) {
    operation = /** @type {typeof operation} */ (await setups[name](plan));
  },
  /** @param {import('../lib/load.mjs').Load} load */
  load: (load) => runLoad(load, operation),
};

/** @typedef {keyof typeof setups} SetupName */
/** @typedef {typeof methods} SetupMethods */

serve(methods);
