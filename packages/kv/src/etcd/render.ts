/** Turns the engine's outcomes into the results of etcd's protocol. */

import type { Meter } from '../engine/meter.js';
import type { Outcome, Program, Sliced } from '../engine/operations.js';
import { Refusal } from '../engine/refusal.js';
import { byteKey } from '../store/byte-keys.js';
import type { Change } from '../store/change.js';
import { droppedRecord, type KvRecord } from '../store/record.js';
import { base64Mark, isBytes, portableOf } from '../store/value.js';
import type { EtcdEvent, EtcdFailed, EtcdOperation, EtcdOutcome, EtcdPair } from './types.js';

/** Gives a stored value the form that the result needs. */
export type ValueForm = (stored: string) => string;

export const asStored: ValueForm = (stored) => stored;

function pairOf(key: string, text: string, { created, modified, writes, lease }: KvRecord): EtcdPair {
  return { key, text, created, modified, writes, lease };
}

export function* render(
  operation: EtcdOperation,
  outcome: Outcome,
  form: ValueForm,
  meter: Meter,
): Sliced<EtcdOutcome> {
  const { held, count, more, number: revision } = outcome;
  if (operation.op === 'txn') {
    const outcomes: EtcdOutcome[] = [];
    for (const [i, inner] of (held ? operation.success : operation.failure).entries()) {
      outcomes.push(yield* render(inner, outcome.outcomes[i]!, form, meter));
    }
    return { op: 'txn', succeeded: held, outcomes, revision };
  }
  const keysOnly = operation.op === 'range' && operation.keysOnly;
  const pairs: EtcdPair[] = [];
  for (const [key, record] of outcome.pairs) {
    pairs.push(pairOf(byteKey(key), keysOnly ? base64Mark : form(record.text), record));
    if (meter.pauses(0.25, key.length + (form === portableOf && isBytes(record.text) ? record.bytes / 4 : 0))) yield;
  }
  return { op: operation.op, pairs, count: operation.op === 'put' ? 1 : count, more, revision };
}

export function eventOf({ key: stored, number, record, previous }: Change): EtcdEvent {
  const key = byteKey(stored);
  const pair = (one: KvRecord | undefined): EtcdPair | null =>
    one === undefined || one === droppedRecord ? null : pairOf(key, one.text, one);
  return { key, revision: number, pair: pair(record), previous: pair(previous) };
}

const maxResultLength = 8 * 1024 * 1024;
const pairOverhead = 100;

/**
 * Limits the size of results that are serialized as JSON. Every member serializes a command's result and caches it for
 * retries. `pairOverhead` covers a pair's numeric fields.
 */
export function resultLimit(meter: Meter): NonNullable<Program['checkResult']> {
  let length = 0;
  return (pairs, step) => {
    const omitsValues = step.op === 'read' && step.omitsValues === true;
    for (const [key, record] of pairs) {
      length += byteKey(key).length + (omitsValues ? base64Mark.length : meter.lengthOf(record)) + pairOverhead;
      if (length > maxResultLength) throw new Refusal({ kind: 'resultTooLarge' });
    }
  };
}

/** Converts a `Refusal` to an etcd failure. Rethrows any other error. */
export function failureOf(error: unknown): EtcdFailed {
  const kind = error instanceof Refusal ? error.reason.kind : undefined;
  if (kind === undefined || kind === 'notAnInteger' || kind === 'overflow') throw error;
  return { failure: kind };
}
