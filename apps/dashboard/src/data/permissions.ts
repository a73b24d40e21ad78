import { query, timeouts } from '../api.js';

export type Keys = { readonly key: string } | { readonly prefix: string };

/** A range of keys, as their UTF-8 bytes in hexadecimal. That text has the order in which the map compares permissions. */
export type WritableRange = readonly [start: string, end: string | null];

export const everyKey: readonly WritableRange[] = [['', null]];

/** What the confined user who is signed in may write. */
export async function loadWritable(): Promise<readonly WritableRange[]> {
  return (await query<WritableRange[]>({ type: 'queue', read: 'writable' }, 'local', timeouts.poll)).value;
}

const hexOf = (text: string): string =>
  Array.from(new TextEncoder().encode(text), (byte) => byte.toString(16).padStart(2, '0')).join('');

/** Whether some key with this prefix may be written. */
export function overlaps(ranges: readonly WritableRange[], prefix: string): boolean {
  const first = hexOf(prefix);
  return ranges.some(([start, end]) => start.startsWith(first) || (start <= first && (end === null || first < end)));
}

export function covers(ranges: readonly WritableRange[], keys: Keys): boolean {
  const first = hexOf('key' in keys ? keys.key : keys.prefix);
  const endsLater = (end: string): boolean => first < end && ('key' in keys || !end.startsWith(first));
  return ranges.some(([start, end]) => start <= first && (end === null || endsLater(end)));
}
