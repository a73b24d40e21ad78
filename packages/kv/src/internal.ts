/**
 * What `@raft/coordination` and the CLI need of the map beyond its public API.
 * @internal
 * @module
 */
export {
  type MapCommands,
  mayBeTooOld,
  type QueueTxn,
  type QueueTxnResult,
  type QueueTxnStep,
} from './client/commands.js';
export { lockGuard } from './client/lock-guard.js';
export { inWaves, writeInParts } from './client/parts.js';
export { kindPrefix, type RecipeKind, recipeName, recipePrefix } from './recipes/layout.js';
export { isJobId, queueKeyOf, removalKeptMs, removalMarker } from './recipes/queue/layout.js';
export type { QueueStep } from './recipes/queue/types.js';
export { ByteQueue } from './snapshot/byte-queue.js';
export { withMachinesMagic } from './snapshot/format.js';
