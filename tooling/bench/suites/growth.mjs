import { setMaxListeners } from 'node:events';
import { dimensions } from '../growth/dimensions.mjs';
import { startMetered } from '../growth/meter.mjs';
import { short, whole } from '../lib/numbers.mjs';

/** For the list of suites and the report. */
export const about =
  'What an operation costs with a usual number of keys, watchers, locks, jobs or workers, and with ten times as many.';

const kinds = /** @type {const} */ (['cpuMs', 'bytes', 'entries', 'syncs']);

/** @param {import('../run.mjs').Context} context @returns {Promise<import('../run.mjs').Result>} */
export async function run({ checkouts, quick, log }) {
  const results = [];
  for (const dimension of dimensions) {
    const size = quick ? Math.ceil(dimension.size / 10) : dimension.size;
    const times = quick ? 1 : dimension.times;
    for (const { root, suffix } of checkouts) {
      log(`${dimension.name}${suffix}`);
      const usual = await measure(root, { ...dimension, size, times });
      const tenfold = await measure(root, { ...dimension, size: 10 * size, times });
      results.push({ name: `${dimension.name}${suffix}`, size, operation: dimension.operation, usual, tenfold });
    }
  }
  const head = ['number of', 'usual', 'cost of', 'CPU ms', 'bytes', 'entries', 'syncs'];
  const rows = results.map(({ name, size, operation, usual, tenfold }) => [
    name,
    whole(size),
    operation,
    ...kinds.map((_, i) => compared(usual[i] ?? 0, tenfold[i] ?? 0)),
  ]);
  const title = 'The cost at the usual size, at ten times that size, and their ratio';
  return { data: { kinds, results }, tables: [{ title, head, rows }] };
}

/** @param {number} usual @param {number} tenfold */
function compared(usual, tenfold) {
  return `${short(usual)}, ${short(tenfold)} (${usual === 0 ? '–' : (tenfold / usual).toFixed(1)})`;
}

/**
 * The cost of one operation, for each of `kinds`. As many operations before it warm the code up.
 * @param {string} root
 * @param {import('../growth/dimensions.mjs').Dimension} dimension
 */
async function measure(root, { size, times, prepare }) {
  const member = await startMetered(root);
  const ending = new AbortController();
  setMaxListeners(0, ending.signal);
  try {
    const operation = await prepare(member, size, ending.signal);
    await member.settled();
    let before = member.total();
    for (let n = 0; n < 2 * times; n++) {
      if (n === times) before = member.total();
      await operation(n);
      await member.settled();
    }
    const after = member.total();
    return kinds.map((kind) => (after[kind] - before[kind]) / times);
  } finally {
    ending.abort();
    await member.stop();
  }
}
