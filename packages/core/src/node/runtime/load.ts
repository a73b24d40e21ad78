import { RaftError } from '@raft/base';
import { having } from '@raft/base/internal';
import { requireCheckpointedState } from '../../disk/checkpoint.js';
import { DurableLog } from '../../disk/durable-log.js';
import { divergedKey, historyEndKey, inheritedEndKey } from '../../disk/keys.js';
import { corruptRecord, readRecord } from '../../disk/record.js';
import { SnapshotStore } from '../../disk/snapshot-store.js';
import { type HeldStart, holdStart } from '../../disk/unstarted.js';
import { TimeSlicer } from '../../util/time-slicer.js';
import { lastBeforeRecovery, validLastApplied } from '../apply/last-applied.js';
import { callMethod } from '../apply/machine-errors.js';
import { MachineRunner } from '../apply/machine-runner.js';
import { type RecoveredState, recoverState } from '../apply/recover-state.js';
import type { ResolvedOptions } from '../config/options.js';
import { ReplayGuard } from '../divergence/replay-guard.js';
import { loadPromisedStickiness } from '../leadership/lease-promise.js';
import { type OpenedData, openData } from './open-storage.js';
import type { Owner } from './parts.js';

/** What a node has read from its storage. */
export interface Loaded<C, R> extends OpenedData {
  readonly runner: MachineRunner<C, R>;
  readonly replayGuard: ReplayGuard | null;
  readonly durable: DurableLog;
  readonly store: SnapshotStore;
  readonly held: HeldStart | null;
  /** The entries up to here are applied before the node takes part in its cluster. */
  readonly replaysTo: number;
  /** Whether those entries were restored from a history: see `foldHistory`. */
  readonly isFromHistory: boolean;
  readonly recovered: RecoveredState<R>;
  readonly promisedStickinessMs: number;
}

/** Loads the node's state from an open storage, and restores the state machine. */
export async function load<C, R, Q, A>(
  options: ResolvedOptions<C, R, Q, A>,
  { emitter, machineCalls, onFailed }: Pick<Owner<C, R, Q, A>, 'emitter' | 'machineCalls' | 'onFailed'>,
  lostWrites: boolean,
): Promise<Loaded<C, R>> {
  const { storage, stateMachine, logCacheBytes, clock } = options;
  const durable = new DurableLog(storage, options.syncWrites);
  const store = new SnapshotStore(storage, () => new Promise((resolve) => clock.defer(resolve)), new TimeSlicer(clock));
  const readLastApplied = (): number | Promise<number> | undefined =>
    having(stateMachine, 'lastApplied')?.lastApplied();
  const kept = (await callMethod({ method: 'lastApplied', place: 'at the start' }, readLastApplied)) ?? 0;
  await requireCheckpointedState(storage, kept);
  const last = await lastBeforeRecovery(storage);
  const reading = {
    durable,
    snapshots: store,
    logCacheBytes,
    lostWrites,
    machineApplied: last === undefined ? kept : 0,
    hasDiverged: options.code.isReplayed && (await readRecord<true>(storage, divergedKey)) === true,
  };
  const { identity, state, laterMembers } = await openData(options, reading);
  const isInProcess = options.transport.isInProcess === true;
  const historyEnd = await readRecord<number>(storage, historyEndKey);
  const isFromHistory = historyEnd !== undefined;
  if (historyEnd === null || (isFromHistory && state.isCorrupt)) throw corruptRecord(storage, 'restored history');
  const start = isFromHistory
    ? { state, held: null }
    : await holdStart(state, { storage, durable, company: options, isInProcess });
  const machineApplied = last === undefined || kept === 0 ? kept : validLastApplied(kept, last, state);
  if (state.damaged.length === 0 && state.log.isWhole) await store.removeOthers(state.snapshot);
  const { log } = start.state;
  log.replayedTo = log.lastIndex;
  const runner = new MachineRunner<C, R>(options, log, machineCalls.slow, onFailed);
  const onFailure = (error: unknown): void => onFailed(RaftError.from(error, 'RAFT_STORAGE_FAILED'));
  const replayGuard = await ReplayGuard.load({ options, runner, log, onFailure });
  const recovered = await recoverState({
    runner,
    machineCalls,
    options,
    durable,
    store,
    state,
    machineApplied,
    onExpired(session, index) {
      if (index > log.replayedTo) emitter.emit('session.expired', { session });
    },
    onFailure,
  });
  runner.checkDigests();
  // The state machine now matches the restored or recovered log. Remove the marker, so that later starts use its
  // `lastApplied` without this check.
  if (last !== undefined) await storage.delete(inheritedEndKey, { sync: true });
  const promisedStickinessMs = await loadPromisedStickiness(storage);
  const replay = { replayGuard, isFromHistory, replaysTo: historyEnd ?? replayGuard?.checksThrough ?? 0 };
  return { runner, ...replay, identity, laterMembers, durable, store, ...start, recovered, promisedStickinessMs };
}
