/** One process of the minimal baseline for a replicated write. Like `joinCluster`, it runs its member in a thread. */
import { once } from 'node:events';
import { Worker } from 'node:worker_threads';
import { serve } from '../../processes/serve.mjs';
import { instruments } from '../lib/instruments.mjs';
import { runLoad } from '../lib/load.mjs';

/** @type {Worker} */
let thread;

const methods = {
  ...instruments,
  /** @param {import('./thread.mjs').ThreadPlan} workerData */
  async start(workerData) {
    thread = new Worker(new URL('thread.mjs', import.meta.url), { workerData });
    await once(thread, 'message');
  },
  /** @param {import('../lib/load.mjs').Load & { bytes: number }} load with one client */
  load: (load) =>
    runLoad(load, () => {
      thread.postMessage(new Uint8Array(load.bytes));
      return once(thread, 'message');
    }),
};

/** @typedef {typeof methods} FloorMethods */

serve(methods);
