/** The keys from `start`, inclusive, to `end`, exclusive. A null `end` is open. */
export interface KeyRange {
  readonly start: string;
  readonly end: string | null;
}

/** The keys that satisfy all the given fields. */
export interface KeySelector {
  readonly key?: string | undefined;
  readonly prefix?: string | undefined;
  readonly start?: string | undefined;
  readonly end?: string | undefined;
}

export function rangeOf({ key, prefix = '', start = '', end }: KeySelector): KeyRange {
  if (key !== undefined) return { start: key, end: keyAfter(key) };
  return endingAt({ start: start > prefix ? start : prefix, end: prefixEnd(prefix) }, end);
}

export function endingAt(range: KeyRange, end: string | undefined): KeyRange {
  return end === undefined || (range.end !== null && range.end < end) ? range : { start: range.start, end };
}

export function overlapOf(range: KeyRange, { start, end }: KeyRange): KeyRange {
  return endingAt(start > range.start ? { start, end: range.end } : range, end ?? undefined);
}

export function contains({ start, end }: KeyRange, key: string): boolean {
  return key >= start && (end === null || key < end);
}

/** The smallest key that is greater than `key`. */
export function keyAfter(key: string): string {
  return `${key}\0`;
}

/** The smallest key that is greater than every key with the prefix; null if there is none. */
export function prefixEnd(prefix: string): string | null {
  for (let at = prefix.length - 1; at >= 0; at--) {
    const unit = prefix.charCodeAt(at);
    if (unit < 0xffff) return prefix.slice(0, at) + String.fromCharCode(unit + 1);
  }
  return null;
}

/** The longest prefix of `start` that all keys of the range have. */
export function sharedPrefix({ start, end }: KeyRange): string {
  if (end === null) return '';
  let length = 0;
  while (length < start.length && start[length] === end[length]) length++;
  const longer = start.slice(0, length + 1);
  return prefixEnd(longer) === end ? longer : start.slice(0, length);
}
