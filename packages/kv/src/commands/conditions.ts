import type { WireCondition } from '../protocol.js';
import { rangeOf } from '../store/key-range.js';
import { RangeReader } from '../store/reader.js';
import type { Store } from '../store/store.js';
import type { KvComparison } from '../txn-types.js';
import { decodeText, hasValue } from '../values.js';

export function holds(store: Store, condition: WireCondition): boolean {
  if ('exists' in condition) return condition.exists === (store.tree.get(condition.key) !== undefined);
  const { op = '=' } = condition;
  if ('count' in condition) {
    return compare(new RangeReader(store, rangeOf({ prefix: condition.prefix })).count(), op, condition.count);
  }
  const record = store.tree.get(condition.key);
  if ('version' in condition) return compare(record?.version ?? 0, op, condition.version);
  if (op === '=' || op === '!=') return hasValue(record, condition) === (op === '=');
  if (record === undefined) return false;
  const { value, encoding } = decodeText(record.text);
  if (typeof value === 'number' && typeof condition.value === 'number') return compare(value, op, condition.value);
  if (typeof value !== 'string' || typeof condition.value !== 'string' || encoding !== undefined) return false;
  return compare(value, op, condition.value);
}

export function compare<T extends number | string | bigint>(stored: T, op: KvComparison, given: T): boolean {
  switch (op) {
    case '=':
      return stored === given;
    case '!=':
      return stored !== given;
    case '<':
      return stored < given;
    case '<=':
      return stored <= given;
    case '>':
      return stored > given;
    case '>=':
      return stored >= given;
  }
}
