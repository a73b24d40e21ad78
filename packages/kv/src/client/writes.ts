/** Writes of single keys, and what decides whether one needs a transaction. */

import { isUint8Array } from 'node:util/types';
import { type ApplyOptions, type ApplyResult, RaftError } from '@raft/base';
import { errorOfMap } from '@raft/base/internal';
import type { JsonValue } from '../json.js';
import type { KvExpiry } from '../txn-types.js';
import type { KvCommand, KvExpectation, KvResult } from '../types.js';
import { rules } from './arguments.js';
import { fromWire, txnToWire } from './bytes.js';
import type { KvDone, KvSetOptions, KvWritten } from './call-types.js';
import { checked, inOrder, type KvNode, notProposed } from './node.js';
import { inWaves, maxPendingCalls } from './parts.js';
import { withOwnValues } from './plain-value.js';

export async function applyWrite<V>(
  node: KvNode,
  command: KvCommand,
  options: ApplyOptions | undefined,
): Promise<KvWritten<V>> {
  try {
    return written<V>(await node.apply(checked(command), inOrder(node, options)));
  } catch (error) {
    throw errorOfMap(error);
  }
}

/** `set` writes one of the entries, if they cannot be sent as a batch. */
export async function setMany<Value>(
  node: KvNode,
  given: readonly { readonly key: string; readonly value: Value }[],
  call: KvSetOptions | undefined,
  set: (key: string, value: Value) => Promise<KvDone>,
): Promise<PromiseSettledResult<KvDone>[]> {
  // A longer list is sent in waves, and the caller may change its values meanwhile.
  const list = given.length > maxPendingCalls ? withOwnValues(given) : given;
  const isNumbered = call?.session !== undefined && 'sequence' in call.session;
  if (list.every(({ value }) => isPlain(value, call))) {
    const commands = list.map(({ key, value }) => checked<KvCommand>({ type: 'set', key, value: value as JsonValue }));
    const send = (wave: readonly KvCommand[]) => node.applyMany(wave, inOrder(node, call && rules.write.pick(call)));
    return (await (isNumbered ? send(commands) : inWaves(commands, send))).map((outcome) =>
      outcome.status === 'rejected'
        ? { status: 'rejected', reason: errorOfMap(outcome.reason) }
        : { status: 'fulfilled', value: done(written(outcome.value)) },
    );
  }
  if (isNumbered) {
    throw notProposed('setMany with bytes or an expiry takes no sequence number: use txn');
  }
  for (const { key, value } of list) checked(txnToWire({ then: [{ type: 'set', key, value, ...expiryOf(call) }] }));
  return inWaves(list, (wave) => Promise.allSettled(wave.map(({ key, value }) => set(key, value))));
}

export function isPlain(value: unknown, options: KvExpiry | undefined): boolean {
  return options?.lease === undefined && options?.ttlMs === undefined && !isUint8Array(value);
}

/** Whether only the condition of a transaction can express the expectation. */
export function needsCondition(expect: KvExpectation<unknown>): boolean {
  return 'op' in expect || 'exists' in expect || ('value' in expect && isUint8Array(expect.value));
}

export function expiryOf({ lease, ttlMs }: KvExpiry = {}): KvExpiry {
  return { ...(lease !== undefined && { lease }), ...(ttlMs !== undefined && { ttlMs }) };
}

/** `V` is asserted by the caller and not checked. */
export function written<V>({ value, index }: ApplyResult<KvResult>): KvWritten<V> {
  const result = value as KvResult<V>;
  if (result.ok) return { ok: true, version: result.version, existed: result.existed, index };
  return { ok: false, current: fromWire(result.current), index };
}

/** Narrows the result of an unconditional write, which always succeeds. */
export function done<V>(result: KvWritten<V>): KvDone {
  if (result.ok) return result;
  throw RaftError.internal('an unconditional set reported a failed condition');
}
