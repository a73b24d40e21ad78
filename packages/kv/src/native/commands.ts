import { checkUnconfined } from '../access/guard.js';
import { type Moment, newLeaseId } from '../engine/lease-times.js';
import type { Meter } from '../engine/meter.js';
import { atOnce, type Outcome, type Program } from '../engine/operations.js';
import { Refusal } from '../engine/refusal.js';
import type { MapState } from '../map-state.js';
import type { CommandResults, MapCommand, TxnCommand, TxnOutcome, WireOperation } from '../protocol.js';
import { applyRate } from '../recipes/rate/window.js';
import type { KvCommand, KvResult } from '../types.js';
import { entryOf } from '../values.js';
import { since } from '../versions.js';
import { compileSingleKey, compileTxn } from './compile.js';
import { invalid, maxReadEntries, rejectionOf } from './errors.js';
import { answerOf } from './queries.js';

export type NativeCommand = Exclude<MapCommand, { readonly type: 'etcd' | 'access' }>;
type NativeResult = KvResult | CommandResults[Exclude<keyof CommandResults, 'etcd' | 'access'>];

/**
 * The effects and results of these commands must never change, since old logs replay through them. Throws
 * `CommandRejected`.
 */
export function applyNative(map: MapState, command: NativeCommand, moment: Moment): NativeResult {
  try {
    return resultOf(map, command, moment);
  } catch (error) {
    throw rejectionOf(error);
  }
}

/** Like `applyNative`, for a transaction whose results nobody reads. `beforeCommit` learns whether its conditions hold. */
export function applyWrites(
  map: MapState,
  txn: TxnCommand,
  moment: Moment,
  beforeCommit: (isMet: boolean) => void,
): void {
  try {
    map.run({ root: compileTxn(txn, map, undefined), beforeCommit: ({ held }) => beforeCommit(held) }, moment);
  } catch (error) {
    throw rejectionOf(error);
  }
}

function resultOf(map: MapState, command: NativeCommand, moment: Moment): NativeResult {
  switch (command.type) {
    case 'set':
    case 'cas':
    case 'delete':
      return applySingleKey(map, command, moment);
    case 'txn':
      return applyTxn(map, command, moment);
    case 'grant':
      return {
        ok: true,
        id: map.run({ root: { op: 'grant', lease: '', ttlMs: command.ttlMs } }, moment).name,
      };
    case 'keepAlive':
      return { ok: map.run({ root: { op: 'renew', lease: command.lease } }, moment).held };
    case 'revoke': {
      const root = { op: 'revoke', lease: command.lease, order: 'keys', mustExist: false } as const;
      const { held, count } = map.run({ root }, moment);
      return { ok: true, existed: held, deleted: count };
    }
    case 'raiseSequence':
      checkUnconfined(map, moment.principal, 'raise the sequence number of the map');
      return raiseSequence(map, command.sequence, moment);
    case 'rate':
      return applyRate(map, command, moment);
    default:
      checkUnconfined(map, moment.principal, 'change the limits or the history of the map');
      return applyToMap(map, command, moment);
  }
}

function applyToMap(
  map: MapState,
  command: Extract<NativeCommand, { readonly type: 'compact' | 'limitHistory' | 'limit' | 'memberQuota' }>,
  moment: Moment,
): NativeResult {
  switch (command.type) {
    case 'compact':
      if (command.revision > moment.index) throw invalid(`revision ${command.revision} is in the future`);
      map.store.history.compact(command.revision);
      return { ok: true };
    case 'limitHistory':
      map.settings.limitHistory(command.maxChanges, command.maxBytes);
      return { ok: true };
    case 'limit': {
      const { type: _, ...changes } = command;
      map.settings.setLimits(changes);
      return { ok: true };
    }
    case 'memberQuota':
      map.settings.setMemberQuota(command.member, command.quotaBytes, command.members);
      return { ok: true };
  }
}

function raiseSequence({ store, queues }: MapState, sequence: number, moment: Moment): NativeResult {
  if (sequence > store.sequence) {
    // A job's push date is derived from its id, which is a sequence number. For imported jobs, assume that the source
    // cluster issued its last number just now.
    queues.dates.note(store.sequence + 1, sequence, moment.wallTime ?? 0);
    store.sequence = sequence;
  }
  return { ok: true };
}

function applySingleKey(map: MapState, command: KvCommand, moment: Moment): KvResult {
  const root = compileSingleKey(command);
  const outcome = map.run({ root }, moment);
  const { pairs, count } = outcome.outcomes[0] ?? outcome;
  if (root.op !== 'branch' || outcome.held) {
    return { ok: true, version: command.type === 'delete' ? 0 : moment.index, existed: count > 0 };
  }
  return {
    ok: false,
    current: pairs[0] === undefined ? null : entryOf(...pairs[0], map.store.version < since.unparsedValues),
  };
}

function applyTxn(map: MapState, txn: TxnCommand, moment: Moment): TxnOutcome {
  const meter = map.commandMeter();
  const lease = txn.grantMs === undefined ? undefined : newLeaseId(map.store, moment);
  const root = compileTxn(txn, map, lease);
  const { held, outcomes } = map.run({ root, checkResult: resultLimit(meter) }, moment, meter);
  const hasGranted = held && lease !== undefined;
  const results = ((held ? txn.then : txn.else) ?? []).map((step, i) =>
    stepResultOf(step, outcomes[i + Number(hasGranted)]!, moment.index, meter),
  );
  return hasGranted ? { ok: held, results, lease } : { ok: held, results };
}

const maxReadLength = 8 * 1024 * 1024;

/** Limits the size of a transaction's results, because every member computes them and caches them for retries. */
function resultLimit(meter: Meter): NonNullable<Program['checkResult']> {
  let length = 0;
  let entries = 0;
  return (pairs, step) => {
    for (const [, record] of pairs) length += meter.lengthOf(record);
    if (step.op === 'read' && step.keys.kind !== 'one') entries += pairs.length;
    if (length > maxReadLength || entries > maxReadEntries) throw new Refusal({ kind: 'resultTooLarge' });
  };
}

function stepResultOf(operation: WireOperation, outcome: Outcome, version: number, meter: Meter): unknown {
  switch (operation.type) {
    case 'set':
      return { version, existed: outcome.count > 0 };
    case 'append':
      return { key: outcome.name, version, sequence: outcome.value };
    case 'increment':
      return { value: outcome.value, version };
    case 'delete':
      return { existed: outcome.count > 0 };
    case 'deleteRange':
      return { deleted: outcome.count };
    case 'push':
    case 'queue':
      return outcome.result;
    case 'timeToLive':
      return outcome.lease;
    default:
      return atOnce(answerOf(operation.type, outcome, meter));
  }
}
