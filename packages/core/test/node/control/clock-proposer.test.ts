import { expect, it } from 'vitest';
import { ClockProposer } from '../../../src/node/control/clock-proposer.js';
import { contextWith } from '../support/context.js';

const hour = 3_600_000;

/** The bounds of the date in hours, for a leader whose clock shows 0, and other voters whose clocks are off by so many. */
function boundsWith(others: readonly (number | 'unknown')[]) {
  const ids = others.map((_, i) => String(i));
  const proposer = new ClockProposer(
    contextWith({
      replica: { id: 'leader', configuration: { voters: ['leader', ...ids] }, others: () => ids },
      options: { hooks: { onClock() {} } },
      wallOffsetOf(id) {
        const hours = others[Number(id)];
        return hours === 'unknown' ? { low: -Infinity, high: Infinity } : { low: hours * hour, high: hours * hour };
      },
    }),
  );
  const { earliest, latest } = proposer.dateAt({ now: 0, wall: 0 });
  return [earliest, latest].map((date) => (date === null ? null : Math.round(date / hour)));
}

it.each([
  [[5], [0, 5]],
  [[-5], [-5, 0]],
  [['unknown'], [null, null]],
  [
    [0, 5, 5],
    [0, 5],
  ],
  [
    [0, -5, -5],
    [-5, 0],
  ],
  [
    [0, 'unknown', 'unknown'],
    [null, null],
  ],
  [
    [0, 0, 5],
    [0, 0],
  ],
  [
    [5, 5],
    [5, 5],
  ],
])('the date bounds need a majority of the clocks: peer offsets %j give the bounds %j', (others, bounds) => {
  expect(boundsWith(others)).toEqual(bounds);
});
