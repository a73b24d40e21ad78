// The internal exports of 0.3.0 and earlier. Released packages import them, and their dependency ranges accept newer
// versions of this package, so none of these exports may change. Add new ones to `internal.ts` instead.

export { fromWire } from './client/bytes.js';
export {
  type MapCommands,
  mayBeTooOld,
  type QueueTxn,
  type QueueTxnResult,
  type QueueTxnStep,
} from './client/commands.js';
export { lockGuard } from './client/lock-guard.js';
export { inWaves, writeInParts } from './client/parts.js';
export { plainValue } from './client/plain-value.js';
export {
  notRenewed,
  type Renewal,
  type RenewalOrder,
  type Renewer,
  renewLease,
  trustedShare,
} from './client/renewal.js';
export { closing } from './client/watch.js';
export { CronTicks, dayMs } from './recipes/cron-ticks.js';
export type { CronFields, ZoneOffsets } from './recipes/cron-types.js';
export {
  kindPrefix,
  namespaceLength,
  namespaceProblem,
  qualifiedName,
  type RecipeKind,
  recipeName,
  recipePrefix,
} from './recipes/layout.js';
export {
  progressProblem,
  queueSettingsProblem,
  retentionProblem,
} from './recipes/queue/checks.js';
export { isTraceparent, jobOptionNames, jobOptionsProblem, ownIdProblem } from './recipes/queue/job-options.js';
export { abortPrefix, queueKeyOf, removalKeptMs, removalMarker } from './recipes/queue/layout.js';
export type { Meta as JobMeta } from './recipes/queue/records.js';
export type {
  KvClaimedJob,
  KvJobOptions,
  KvJobTrace,
  KvQueueAction,
  KvQueueQuery,
  KvQueueResult,
  KvQueueStatus,
  KvScheduleRule,
  QueueStep,
} from './recipes/queue/types.js';
export { isJobId, queueVersionOf } from './recipes/queue/version.js';
export type { KvRateCall, KvRateResult } from './recipes/rate/command.js';
export { ByteQueue } from './snapshot/byte-queue.js';
export { withMachinesMagic } from './snapshot/format.js';
