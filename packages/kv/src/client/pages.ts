import { heapSizeOf } from '@raft/core';
import { maxOperations } from '../checks/fields.js';
import { defaultLimit } from '../native/compile.js';
import type { KvRange } from '../types.js';
import { PartSize } from './parts.js';

interface Page {
  readonly entries: readonly unknown[];
  readonly next: string | null;
}

/**
 * Pages grow only after this many entries, so a caller who stops early does not pay for a large one. A transaction that
 * reads more cannot write, so a larger page never adds a conflict or takes a commit over its limit.
 */
const entriesBeforeGrowth = maxOperations;
const maxGrownEntries = 1_000;
/**
 * Pages grow until they take about this many bytes of heap. If entries suddenly get larger, the map's own limit on the
 * size of a page still applies.
 */
const grownPageBytes = 1024 * 1024;

/**
 * All pages of a range. Without a `limit`, those of a long range grow, to save round trips. A page has fewer entries if
 * their bytes would exceed a limit of the map.
 */
export async function* pagesOf<R extends Omit<KvRange, 'type'>, P extends Page>(
  range: R,
  read: (range: R) => Promise<P>,
): AsyncGenerator<P, void> {
  const parts = new PartSize(range.limit ?? defaultLimit);
  let entriesRead = 0;
  for (let rest = range; ; ) {
    const page = await parts.fit((limit) => read({ ...rest, limit }));
    entriesRead += page.entries.length;
    // The page is measured before the caller gets it, because the caller may change its values.
    if (range.limit === undefined && entriesRead >= entriesBeforeGrowth) parts.resize(limitAfter(page));
    yield page;
    if (page.next === null) return;
    rest = { ...rest, after: page.next };
  }
}

function limitAfter({ entries }: Page): number {
  const fitting = Math.floor((grownPageBytes * entries.length) / heapSizeOf(entries));
  return Math.max(defaultLimit, Math.min(maxGrownEntries, fitting));
}
