import { parseDuration } from '@raft/base/internal';
import { parseSize } from '@raft/config/words';
import { InvalidArgumentError } from 'commander';

/** A duration such as `500ms`, `10s`, `1m` or `2h`, in milliseconds. A bare number is seconds. */
export function milliseconds(text: string): number {
  const value = parseDuration(text, 's');
  if (value > 0) return value;
  throw new InvalidArgumentError('It must be a duration such as 500ms, 10s or 1m.');
}

export const wholeMilliseconds = (text: string): number => Math.max(1, Math.round(milliseconds(text)));

export function numberFromZero(text: string): number {
  if (/^\d{1,15}$/.test(text)) return Number(text);
  throw new InvalidArgumentError('It must be a whole number from 0.');
}

export function wholeNumber(text: string): number {
  if (/^[1-9]\d{0,14}$/.test(text)) return Number(text);
  throw new InvalidArgumentError('It must be a whole number from 1.');
}

/** A number of bytes, or a size such as `64MiB`, as in the configuration. */
export function bytes(text: string): number {
  const value = /^\d+$/.test(text) ? Number(text) : parseSize(text);
  if (Number.isSafeInteger(value) && value > 0) return value;
  throw new InvalidArgumentError('It must be a number of bytes, or a size such as 64MiB.');
}

/** Endpoints, separated by commas or in repeated options. */
export function endpoints(text: string, before: readonly string[] = []): readonly string[] {
  return [
    ...before,
    ...text
      .split(',')
      .map((url) => url.trim())
      .filter(Boolean),
  ];
}
