/** The producers and the worker of one queue, in a process of their own. */
import { setTimeout as sleep } from 'node:timers/promises';
import { serve } from '../../processes/serve.mjs';
import { adapters } from './adapters.mjs';

/** @typedef {{ clients: number, bytes: number, windowMs: number }} JobLoad */

/** Every subject must sustain this rate with one client. Otherwise the delay would be that of a growing backlog. */
const pushEveryMs = 100;
const finishWithinMs = 120_000;

/** @type {import('./adapters.mjs').Adapter} */
let jobs;

/** Resolves when the handler has seen `count` jobs, and the server has their acknowledgements. @param {() => number} handled @param {number} count */
async function finished(handled, count) {
  const deadline = performance.now() + finishWithinMs;
  while (handled() < count || (await jobs.size()) > 0) {
    if (performance.now() > deadline) throw new Error(`only ${handled()} of ${count} jobs were handled`);
    await sleep(2);
  }
  if (handled() > count) throw new Error(`${count} jobs were handled ${handled()} times`);
}

const methods = {
  /** @param {keyof typeof adapters} kind @param {string[]} addresses @param {string} [root] the checkout whose build is measured */
  async start(kind, addresses, root) {
    jobs = await (kind === 'raft' ? adapters.raft(addresses, root) : adapters[kind](addresses));
  },

  /** Pushes single jobs for the window, and then works them off. @param {JobLoad} load */
  async rates({ clients, bytes, windowMs }) {
    const [text, start] = ['x'.repeat(bytes), performance.now()];
    let [pushed, handled] = [0, 0];
    const produce = async () => {
      for (; performance.now() - start < windowMs; pushed++) await jobs.push({ sentAt: 0, text });
    };
    await Promise.all(Array.from({ length: clients }, produce));
    const middle = performance.now();
    const stop = await jobs.work(() => void handled++, clients);
    await finished(() => handled, pushed);
    const end = performance.now();
    await stop();
    const perSecond = (/** @type {number} */ ms) => (1_000 * pushed) / ms;
    return { jobs: perSecond(end - start), pushes: perSecond(middle - start), handled: perSecond(end - middle) };
  },

  /** The milliseconds from the call of `push` to the handler, for jobs that come at a steady, low rate. @param {JobLoad} load */
  async delays({ clients, bytes, windowMs }) {
    /** @type {number[]} */
    const delays = [];
    const stop = await jobs.work(({ sentAt }) => void delays.push(performance.now() - sentAt), clients);
    await sleep(100);
    const pushes = [];
    for (const end = performance.now() + windowMs; performance.now() < end; await sleep(pushEveryMs)) {
      pushes.push(jobs.push({ sentAt: performance.now(), text: 'x'.repeat(bytes) }));
    }
    await Promise.all(pushes);
    await finished(() => delays.length, pushes.length);
    await stop();
    return delays;
  },
};

/** @typedef {typeof methods} JobClientMethods */

serve(methods);
