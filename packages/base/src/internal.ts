/**
 * What the engine, the map, their servers and clients share. It may change in any minor version, so they pin this package.
 * @internal
 * @module
 */

export type { RaftEventType } from './api/events.js';
export type { MachineInsight } from './api/served-node.js';
export { defaultSnapshotMinBytes, type TuningOption, tuningEntries, tuningOptions } from './api/tuning.js';
export type { NodeStatus } from './api/types.js';
export { callerNames, marked, newMarker } from './callbacks/call-stack.js';
export { detached } from './callbacks/detached.js';
export { checkSignal } from './callbacks/on-abort.js';
export { having, isMethod } from './callbacks/optional-methods.js';
export { isPromiseLike } from './callbacks/promise-like.js';
export { birthOf } from './cluster/birth.js';
export { crowdedVoters, votesInZoneOf, type Zones, zoneRiskOf, zoneRiskOfChange } from './cluster/zone-risk.js';
export { AttachedValue, attachmentAt, decodeAsAttached } from './commands/attachments.js';
export { encodeExactly, isBytes, isOfJsonCodec, jsonTextOf, resultCodecOf, sharesMemory } from './commands/codecs.js';
export { applyOneByOne, type CommandBatch } from './commands/command-batch.js';
export { beforeNextWrite, sendHeldWrites } from './commands/held-writes.js';
export { fromLogForm, isLogForm, isPlain, type ReceivedCommand, toLogForm } from './commands/log-form.js';
export { type Burst, QueueGrowth } from './commands/queue-growth.js';
export { notedLossOf, noteResultLoss } from './commands/result-loss.js';
export { isGeneratedId, openingNumbers, SequenceWindow } from './commands/sequence-window.js';
export { isTooLate, lateCheckMs, neededMs } from './commands/too-late.js';
export { blockHeaderBytes, entrySize } from './contracts/entry-block.js';
export { stoppedDuringStart } from './contracts/errors.js';
export type { Gate } from './contracts/gate.js';
export { guardCallback } from './contracts/guard-callback.js';
export {
  type BeginMapWrites,
  type EffectHooks,
  type MapWrites,
  machineRejections,
  type TimerFailure,
} from './contracts/machine-effects.js';
export type {
  CallName,
  ClockContext,
  CommandNeeds,
  CommandTypes,
  InstanceChecks,
  MachineCode,
  MachineHooks,
  OwnCall,
  PartVersions,
  Trials,
} from './contracts/machine-hooks.js';
export { type MessageType, messageOverheadBytes } from './contracts/messages.js';
export { newerFormat } from './contracts/newer-format.js';
export { plainCopy } from './contracts/plain-copy.js';
export type { ResultCodec, ResultLoss } from './contracts/result-codec.js';
export { shown, shownNumber } from './contracts/shown.js';
export type { StateAccess, StatePrincipal } from './contracts/state-access.js';
export { chown, otherOwnerAdvice } from './directories/other-owner.js';
export { storePath } from './directories/store-path.js';
export { type StoreType, storeTypesIn } from './directories/store-types.js';
export { partThatThrew, thrownByPart } from './errors/failed-part.js';
export { toNumber } from './errors/invalid-argument.js';
export { withCurrentPaths } from './errors/manual-paths.js';
export { errorOfMap, leaseExpired } from './errors/map-rejections.js';
export { withoutNothingHappened } from './errors/nothing-happened.js';
export { RecentErrors } from './errors/recent-errors.js';
export { reduceError, withoutCredentials } from './errors/reduce-error.js';
export { defineJsonText, stringify, withoutParsing } from './json/json-text.js';
export { Emitter, type EventListener } from './lifecycle/emitter.js';
export { type Holding, Holdings } from './lifecycle/holdings.js';
export { releaseAll } from './lifecycle/release.js';
export { applicationVersionOf, checkPartVersions } from './machines/application-version.js';
export { byteReducers, byteRevivers } from './machines/definition-bytes.js';
export { commandTypeOf, commandTypesOf, machineCodeOf, wholeMachine } from './machines/machine-code.js';
export { nameAndCodeOf, queryFailure, quotesApplication, withJsonReason } from './machines/machine-failures.js';
export { methodTypeProblems } from './machines/machine-methods.js';
export {
  checkDigest,
  digestOf,
  hasConcurrentSnapshot,
  neededVersionOf,
  validateWith,
  wakeTimeOf,
} from './machines/machine-values.js';
export { startStream } from './machines/start-stream.js';
export { UnknownCommand } from './machines/unknown-command.js';
export { type ByteAccount, ByteBudget } from './memory/byte-budget.js';
export { heapBytes, heapBytesWithin } from './memory/heap-limit.js';
export { heapSizeOf, heapSizeWithoutGaps } from './memory/heap-size.js';
export { parentMemoryLimitBytes } from './memory/memory-limit.js';
export { clientNames } from './network/client-names.js';
export { isPlainOnNetwork } from './network/hosts.js';
export { callRules, consistencyAdvice } from './options/call-rules.js';
export { wantedOf } from './options/option-rules.js';
export { anyCase } from './text/any-case.js';
export { durationPattern, formatDuration, parseDuration } from './text/duration-text.js';
export { sizeText } from './text/size-text.js';
export { BlockedTime } from './time/blocked-time.js';
export { settlesWithin, withCallOptions, withDeadline } from './time/cancellable.js';
export { clientClock, realNow, setTicker, setTimer, soon, stopwatch } from './time/client-timers.js';
export { LostTime } from './time/lost-time.js';
export { Pacer } from './time/pacer.js';
export { setRealTimer } from './time/system-clock.js';
export { lateLoad } from './versions/late-load.js';
