/** Compiles the commands and queries of `KvClient`, which have been checked, to the engine's operations. */

import type { Condition, Expiry, Keys, Read, Step, Write } from '../engine/operations.js';
import { recordOfVersion2Ack } from '../legacy/version-2-ack.js';
import type { MapState } from '../map-state.js';
import { isOfQueue, newLease, type TxnCommand, type WireCondition, type WireOperation } from '../protocol.js';
import { compileDelivery, compileQueueStep } from '../recipes/queue/compile.js';
import { endingAt, type KeyRange, keyAfter, rangeOf } from '../store/key-range.js';
import type { KvExpiry } from '../txn-types.js';
import type { KvCommand, KvKeys, KvQuery, KvRange } from '../types.js';
import { storedValue } from '../values.js';

export const defaultLimit = 100;
/** A page ends once its values, or its keys, exceed this total length in UTF-16 code units (at most two bytes each). */
const maxPageLength = 2 * 1024 * 1024;

const one = (key: string): Keys => ({ kind: 'one', key });
const all = ({ prefix, start, end }: KvKeys): Keys => ({ kind: 'range', range: rangeOf({ prefix, start, end }) });

/** Compiles `set`, `cas` or `delete`. These commands date from application version 1, and ignore unknown fields. */
export function compileSingleKey(command: KvCommand): Step {
  const { key } = command;
  const write: Write =
    command.type === 'delete'
      ? { op: 'delete', keys: one(key) }
      : { op: 'put', key, value: storedValue(command, null), expiry: '' };
  if (command.type === 'set' || command.expect === undefined) return write;
  const { expect } = command;
  const condition: Condition =
    'version' in expect
      ? { on: 'version', keys: one(key), is: '=', operand: expect.version }
      : { on: 'value', key, is: '=', operand: { json: expect.value } };
  return {
    op: 'branch',
    conditions: [condition],
    ifHeld: [write],
    otherwise: [{ op: 'read', keys: one(key), limit: 1 }],
  };
}

/** Compiles a transaction. If it has `grantMs`, `lease` is the id of the lease that it grants. */
export function compileTxn(txn: TxnCommand, map: MapState, lease?: string): Step {
  const steps = (txn.then ?? []).map((operation) =>
    stepOf(
      lease !== undefined && 'lease' in operation && operation.lease === newLease ? { ...operation, lease } : operation,
      map,
    ),
  );
  if (lease !== undefined) steps.unshift({ op: 'grant', lease, ttlMs: txn.grantMs! });
  return {
    op: 'branch',
    conditions: (txn.if ?? []).map((condition) => conditionOf(condition, map)),
    ifHeld: [...steps, ...recordOfVersion2Ack(txn, map)],
    otherwise: (txn.else ?? []).map((operation) => stepOf(operation, map)),
  };
}

export function compileQuery(query: KvQuery, maxLength: number = maxPageLength): Read {
  const at = query.revision === undefined ? undefined : ({ scale: 'version', revision: query.revision } as const);
  switch (query.type) {
    case 'get':
      return { op: 'read', keys: one(query.key), at, limit: 1 };
    case 'count':
      return { op: 'read', keys: all(query), at, limit: 0, counts: true };
    case 'range': {
      const { limit = defaultLimit, reverse = false } = query;
      return {
        op: 'read',
        keys: { kind: 'range', range: pageKeysOf(query) },
        at,
        limit,
        reverse,
        maxLength,
      };
    }
  }
}

/** The keys that a query for a page can return. */
export function pageKeysOf({ prefix, start, end, after, reverse }: Omit<KvRange, 'type'>): KeyRange {
  const range = rangeOf({ prefix, start, end });
  if (reverse === true) return endingAt(range, after);
  return after === undefined || after < range.start ? range : { ...range, start: keyAfter(after) };
}

function conditionOf(condition: WireCondition, map: MapState): Condition {
  if (isOfQueue(condition)) return compileDelivery(condition, map);
  if ('exists' in condition) {
    return { on: 'count', keys: one(condition.key), is: '=', operand: Number(condition.exists) };
  }
  const { op: is = '=' } = condition;
  if ('count' in condition) return { on: 'count', keys: all(condition), is, operand: condition.count };
  const { key } = condition;
  if ('version' in condition) return { on: 'version', keys: one(key), is, operand: condition.version };
  return {
    on: 'value',
    key,
    is,
    operand: condition.encoding === undefined ? { json: condition.value } : storedValue(condition),
  };
}

function stepOf(operation: WireOperation, map: MapState): Step {
  switch (operation.type) {
    case 'set':
      return { op: 'put', key: operation.key, value: storedValue(operation), expiry: expiryOf(operation, map) };
    case 'append':
      return {
        op: 'append',
        prefix: operation.prefix,
        value: storedValue(operation),
        expiry: expiryOf(operation, map),
      };
    case 'increment':
      return { op: 'increment', key: operation.key, by: operation.by ?? 1, expiry: expiryOf(operation, map) };
    case 'delete':
      return { op: 'delete', keys: one(operation.key) };
    case 'deleteRange':
      return { op: 'delete', keys: all(operation) };
    case 'push':
    case 'queue':
      return compileQueueStep(operation, map);
    case 'timeToLive':
      return { op: 'timeLeft', of: 'lease' in operation ? operation.lease : all(operation) };
    default:
      return compileQuery(operation);
  }
}

function expiryOf({ lease = '', ttlMs, key = '' }: KvExpiry & { readonly key?: string }, { rules }: MapState): Expiry {
  return ttlMs === undefined ? lease : { ttlMs, kind: rules.leaseKind(key) };
}
