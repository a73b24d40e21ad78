/** The table and the plot of the suite `overload`. */
import { fixed, integer, twoDigits } from './cells.mjs';
import { linePlot } from './line-plot.mjs';

/** @typedef {import('../suites/overload.mjs').Overloads} Overloads */

export const overloadColumns = [
  'subject and capacity',
  'load',
  'sent',
  'served',
  'rejected, %',
  'unknown, %',
  'peak MiB',
  'recovery, s',
];

/** @param {Overloads} data */
export function overloadRows({ subjects }) {
  return subjects.flatMap(({ name, capacity, spikes }) =>
    spikes.map((spike, i) => [
      i === 0 ? `${name}, ${twoDigits(capacity)}/s` : '',
      fixed(spike.load),
      fixed(spike.sent),
      fixed(spike.served, 2),
      fixed(100 * spike.rejected),
      fixed(100 * spike.unknown),
      integer(spike.peakBytes / 2 ** 20),
      `${spike.hasRecovered ? '' : 'over '}${fixed(spike.recoveryMs / 1_000)}`,
    ]),
  );
}

const title = 'Writes that succeed in time, by load';

/** @type {import('./pages.mjs').Figures} */
export const overload = {
  options: { seconds: '2' },
  head: `| ${overloadColumns.join(' | ')} |\n|---|${'--:|'.repeat(overloadColumns.length - 1)}`,
  rows: overloadRows,
  plot: {
    file: 'docs/images/overload.svg',
    title,
    draw: (/** @type {Overloads} */ { subjects }) =>
      linePlot(
        { title, x: 'sent, as a multiple of the capacity', y: 'served, as a share of the capacity' },
        subjects.map(({ name, spikes }) => ({
          name,
          points: spikes.map(({ sent, served }) => ({ x: sent, y: served })),
        })),
      ),
  },
};
