/**
 * The exports that other `@raft/*` packages need beyond core's public API. Only those of `frozen.ts` are stable across
 * releases. A package that imports any other must depend on core with the range `workspace:~`.
 * @internal
 * @module
 */

export { defaultSnapshotMinBytes, type TuningOption, tuningEntries, tuningOptions } from './api/tuning.js';
export { guardCallback } from './contracts/guard-callback.js';
export type {
  CallName,
  CommandNeeds,
  InstanceWarnings,
  MachineCode,
  OwnCall,
  Trials,
} from './contracts/machine-hooks.js';
export { plainCopy } from './contracts/plain-copy.js';
// biome-ignore lint/performance/noReExportAll: that list never changes
export * from './frozen.js';
export { messageOverheadBytes } from './log/message-limit.js';
export { commandTypeOf, commandTypesOf, machineCodeOf } from './node/config/machine-code.js';
export { methodTypeProblems } from './node/config/machine-methods.js';
export { UnknownCommand } from './node/divergence/own-calls.js';
export { countFailedCalls, failStart, maxCommandBytesOf } from './node/helpers/internal-calls.js';
export { stoppedDuringStart } from './node/lifecycle.js';
export { within } from './node/loop/with-deadline.js';
export { type Content, contentOf, restoreMarker } from './offline/content.js';
export { queryFailure, quotesApplication } from './sessions/rejection.js';
export { boundedLogger } from './util/bounded-logger.js';
export { detached } from './util/detached.js';
export { thrownByPart } from './util/failed-part.js';
export { heapBytesWithin } from './util/heap-limit.js';
export { heapSizeWithoutGaps } from './util/heap-size.js';
export { lateLoad } from './util/late-load.js';
export { LostTime } from './util/lost-time.js';
export { parentMemoryLimitBytes } from './util/memory-limit.js';
export { onAbort } from './util/on-abort.js';
export { having, isMethod } from './util/optional-methods.js';
export { reduceError, withoutCredentials } from './util/reduce-error.js';
export { releaseAll } from './util/release.js';
export { RestoreStream } from './util/restore-stream.js';

/** @deprecated Checks nothing. `@raft/node` and `@raft/coordination` of release 0.5.0 do not load without this name. */
export function checkPackageVersions(): void {}
