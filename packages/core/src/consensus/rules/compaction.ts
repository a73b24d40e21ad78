import type { RaftState } from '../state/raft-state.js';

/** Limits on what one write removes, because a storage may block the event loop while it deletes. */
const maxEntries = 4_096;
const maxBytes = 16 * 1024 * 1024;

/** Marks the entries up to `index` as compactable, but never beyond the latest snapshot. */
export function compact(replica: RaftState, index: number): void {
  replica.compactableTo = Math.min(index, replica.log.snapshot?.index ?? 0);
  compactFurther(replica);
}

/** Removes the next batch of compactable entries. */
export function compactFurther({ log, writes, compactableTo }: RaftState): void {
  const { index } = log.start;
  if (compactableTo <= index) return;
  log.compactTo(Math.min(compactableTo, index + maxEntries, log.sizes.indexAfter(maxBytes)));
  writes.compact(log.start);
}
