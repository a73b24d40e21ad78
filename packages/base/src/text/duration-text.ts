import { anyCase } from './any-case.js';

/** Each unit with its milliseconds and its other names, the largest first. */
const units: readonly (readonly [unit: string, ms: number, names: string])[] = [
  ['d', 86_400_000, 'd|days?'],
  ['h', 3_600_000, 'h|hrs?|hours?'],
  ['m', 60_000, 'm|mins?|minutes?'],
  ['s', 1_000, 's|secs?|seconds?'],
  ['ms', 1, 'ms|msecs?|millis|milliseconds?'],
  ['us', 0.001, 'us|[µμ]s'],
  ['ns', 0.000_001, 'ns'],
];

const parts = units.map(([, , names]) => String.raw`(?:(\d+(?:\.\d+)?|\.\d+)\s?(?:${anyCase(names)})\s?)?`);

/** Numbers with units, the larger unit first: `150ms`, `1.5 s`, `1h 30m`, `5 minutes`. Not `1M`, which may be a month. */
export const durationPattern = new RegExp(String.raw`^(?=[\d.])(?![\d.\s]+M$)${parts.join('')}$`);

/** The milliseconds of text that `durationPattern` matches, or of a bare number in `bareUnit`; otherwise NaN. */
export function parseDuration(text: string, bareUnit: '' | 'ms' | 's' = ''): number {
  const amounts = durationPattern.exec(/^[\d.]+$/.test(text) ? text + bareUnit : text);
  if (amounts === null) return Number.NaN;
  const total = units.reduce((sum, [, ms], index) => sum + Number(amounts[index + 1] ?? 0) * ms, 0);
  return Math.round(total * 1_000) / 1_000;
}

/** In file notation: `1h30m`, `150ms`. */
export function formatDuration(milliseconds: number): string {
  if (milliseconds === 0) return '0';
  if (milliseconds % 1_000 !== 0) return `${milliseconds}ms`;
  let rest = milliseconds;
  let text = '';
  for (const [unit, ms] of units) {
    const count = Math.floor(rest / ms);
    if (count > 0) text += `${count}${unit}`;
    rest -= count * ms;
  }
  return text;
}
