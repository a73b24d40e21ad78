/**
 * The guard of a lock means the same in every namespace, also after it was copied or sent as JSON. So it is plain data
 * that says where its key is:
 *
 *     { key, version, namespace }   the key is in this namespace
 *     { key, version, op }          the key is complete
 *
 * Only the second form is sent to the cluster. Its marker is `op` and not a new field, because members and clients of
 * every release must accept the guard of a lock outside namespaces, and they reject fields that they do not know.
 */
import { isContenderKey } from '../recipes/layout.js';
import type { KvCondition, KvTxn } from '../txn-types.js';

/** The condition that the holder's `key` in `namespace` still has this version. */
export function lockGuard(namespace: string, key: string, version: number): KvCondition<never> {
  return { key, version, ...(namespace === '' ? { op: '=' } : { namespace }) };
}

/** Whether the condition is a lock's guard whose key already includes its namespace, and must not be prefixed again. */
export function isCompleteGuard(condition: object): boolean {
  return 'op' in condition && condition.op !== undefined && isOfContender(condition);
}

/**
 * Converts a transaction's lock guards to `{ key, version, op }`. Malformed conditions are left to the command's check.
 */
export function withCompleteGuards<V>(txn: KvTxn<V>): KvTxn<V> {
  return Array.isArray(txn.if) ? { ...txn, if: txn.if.map(completed<V>) } : txn;
}

function completed<V>(condition: KvCondition<V>): KvCondition<V> {
  if (typeof Object(condition).namespace !== 'string' || !isOfContender(condition)) return condition;
  const { namespace, key, op = '=', ...rest } = Object(condition);
  return { ...rest, key: namespace + key, op };
}

function isOfContender(condition: object): boolean {
  return 'version' in condition && 'key' in condition && isContenderKey(condition.key);
}
