import type { RaftState } from '../state/raft-state.js';

/** What one write removes at most: a storage may block the event loop until all of it is gone. */
const maxEntries = 4_096;
const maxBytes = 16 * 1024 * 1024;

/** The entries up to `index` are no longer wanted. What no snapshot stands for stays. */
export function compact(replica: RaftState, index: number): void {
  replica.compactableTo = Math.min(index, replica.log.snapshot?.index ?? 0);
  compactFurther(replica);
}

/** Removes the next part of what is no longer wanted. */
export function compactFurther({ log, writes, compactableTo }: RaftState): void {
  const { index } = log.start;
  if (compactableTo <= index) return;
  log.compactTo(Math.min(compactableTo, index + maxEntries, log.sizes.indexAfter(maxBytes)));
  writes.compact(log.start);
}
