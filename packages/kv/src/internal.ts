/**
 * What `@raft/coordination` and the CLI need of the map beyond its public API.
 * Only the names of `frozen.ts` stay. A package that imports another one takes the range `workspace:~`.
 * @internal
 * @module
 */

export { maxRaisedSequence } from './checks/fields.js';
export { noteVersion, pollFeatures, readVersion, supports } from './client/features.js';
export { sendHeldWrites } from './client/held-writes.js';
export { attemptsText, errorLine } from './client/job-display.js';
export type { OwnLease } from './client/lease.js';
export { type LeasedTxn, leave } from './client/leased-txn.js';
export { errorOfRejection } from './client/node.js';
export { isTooLarge } from './client/parts.js';
export { withOwnValue, withOwnValues } from './client/plain-value.js';
export { isOverload, RetryDelays } from './client/retry-delays.js';
export { urgentByDefault } from './client/urgent.js';
// biome-ignore lint/performance/noReExportAll: that list never changes
export * from './frozen.js';
export type { MapSizes, SizePart } from './native/sizes.js';
export { newLease } from './protocol.js';
export { recipesPrefix } from './recipes/layout.js';
export type { QueueActivity } from './recipes/queue/activity.js';
export type { KvEvictions, PushResult } from './recipes/queue/types.js';
export { since } from './versions.js';
