import { styleText } from 'node:util';
import type { Io } from '../io.js';

/** Status words and their colours. The colour adds no information. */
const colours = new Map([
  ...['healthy', 'active', 'PASS'].map((word) => [word, 'green'] as const),
  ...['degraded', 'inactive', 'suspected'].map((word) => [word, 'yellow'] as const),
  ...['unhealthy', 'failed', 'silent', 'unreachable', 'FAIL'].map((word) => [word, 'red'] as const),
]);

/** Colours a status word on a terminal, unless `NO_COLOR` is set. */
export function painted(text: string, { isTerminal, env }: Pick<Io, 'isTerminal' | 'env'>): string {
  const colour = colours.get(text.trim());
  if (!isTerminal || env.NO_COLOR || colour === undefined) return text;
  // The output may be another stream than the process's.
  return styleText(colour, text, { validateStream: false });
}
