// The internal exports of 0.3.0 and earlier. Released packages import them with open ranges, so none may change. Add none.

export { isHotOption } from './api/tuning.js';
export type { Gate } from './contracts/gate.js';
export type { JobFigures, QueueFigures, ScheduleFigures } from './contracts/job-figures.js';
export { toLogger } from './contracts/logger.js';
export type { ClockContext, MachineHooks, PartVersions, VersionedParts } from './contracts/machine-hooks.js';
export type { StateAccess, StatePrincipal } from './contracts/state-access.js';
export { startStream } from './disk/snapshot-format.js';
export { birthOf } from './log/origin.js';
export { applicationVersionOf, checkPartVersions } from './node/config/application-version.js';
export { AttachedValue, attachmentAt, decodeAsAttached } from './node/encoding/attachments.js';
export { jsonTextOf } from './node/encoding/codecs.js';
export { fromLogForm, type ReceivedCommand, toLogForm } from './node/encoding/log-form.js';
export { Emitter, type EventListener } from './node/loop/emitter.js';
export { type Holding, Holdings } from './node/runtime/holdings.js';
export { applyOneByOne, type CommandBatch } from './node/writes/command-batch.js';
export { clusterUuidOfBackup } from './offline/backup-format.js';
export { isGeneratedId, openingNumbers } from './sessions/session-table.js';
export { Backoff } from './util/backoff.js';
export { type ByteAccount, ByteBudget, type ByteLimits } from './util/byte-budget.js';
export { callRules } from './util/call-rules.js';
export { heapBytes } from './util/heap-limit.js';
export { heapSizeOf } from './util/heap-size.js';
export { invalidArgument } from './util/invalid-argument.js';
export { defineJsonText } from './util/json-text.js';
export { OptionRules } from './util/option-rules.js';
export { Pacer } from './util/pacer.js';
export { isPromiseLike } from './util/promise-like.js';
