/** Checks etcd's requests as etcd does, and translates them for the map. */
import {
  type EtcdCompare,
  type EtcdDelete,
  type EtcdKeys,
  type EtcdOperation,
  type EtcdPut,
  type EtcdRange,
  type EtcdTxn,
  maxTxnDepth,
  textOfBytes,
} from '@raft/kv/etcd';
import { etcdError } from './errors.js';
import {
  bufferOf,
  byteStringOf,
  type Compare,
  type DeleteRangeRequest,
  type Keys,
  leaseOf,
  numberOf,
  type PutRequest,
  type RangeRequest,
  type RequestOp,
  type TxnRequest,
} from './messages.js';

// By the numbers of etcd's enumerations.
const orders = ['none', 'ascending', 'descending'] as const;
const sortTargets = ['key', 'writes', 'created', 'modified', 'text'] as const;
const compareResults = ['=', '>', '<', '!='] as const;
const compareTargets = [
  ['writes', 'version'],
  ['created', 'create_revision'],
  ['modified', 'mod_revision'],
  ['text', 'value'],
  ['lease', 'lease'],
] as const;

export function keyOf({ key }: Pick<Keys, 'key'>): string {
  if (key.length === 0) throw etcdError('emptyKey');
  return byteStringOf(key);
}

export function rangeOf(request: RangeRequest): EtcdRange {
  const key = keyOf(request);
  const order = orders[request.sort_order];
  const sortBy = sortTargets[request.sort_target];
  if (order === undefined || sortBy === undefined) throw etcdError('invalidSort');
  return {
    op: 'range',
    key,
    end: byteStringOf(request.range_end),
    limit: numberOf(request.limit),
    revision: numberOf(request.revision),
    order,
    sortBy,
    keysOnly: request.keys_only,
    countOnly: request.count_only,
    minModified: numberOf(request.min_mod_revision),
    maxModified: numberOf(request.max_mod_revision),
    minCreated: numberOf(request.min_create_revision),
    maxCreated: numberOf(request.max_create_revision),
  };
}

/** A range with no options. */
export function plainRange(keys: EtcdKeys): EtcdRange {
  const bounds = { limit: 0, revision: 0, minModified: 0, maxModified: 0, minCreated: 0, maxCreated: 0 };
  return { op: 'range', ...keys, ...bounds, order: 'none', sortBy: 'key', keysOnly: false, countOnly: false };
}

export function putOf(request: PutRequest): EtcdPut {
  const key = keyOf(request);
  const lease = leaseOf(request.lease);
  if (request.ignore_value && request.value.length > 0) throw etcdError('valueProvided');
  if (request.ignore_lease && lease !== '') throw etcdError('leaseProvided');
  const text = request.ignore_value ? null : textOfBytes(bufferOf(request.value));
  return { op: 'put', key, text, lease: request.ignore_lease ? null : lease, previous: request.prev_kv };
}

export function deleteOf(request: DeleteRangeRequest): EtcdDelete {
  return { op: 'delete', key: keyOf(request), end: byteStringOf(request.range_end), previous: request.prev_kv };
}

export function txnOf(request: TxnRequest, maxOperations: number): EtcdTxn {
  const txn = nestedTxnOf(request, maxOperations, 1);
  writesOf(txn.success);
  writesOf(txn.failure);
  return txn;
}

/** The longest list of a transaction counts against the limit of those within it. */
function nestedTxnOf({ compare, success, failure }: TxnRequest, limit: number, depth: number): EtcdTxn {
  const left = limit - Math.max(compare.length, success.length, failure.length);
  if (left < 0 || depth > maxTxnDepth) throw etcdError('tooManyOperations');
  const operationOf = (one: RequestOp): EtcdOperation => {
    if (one.request_range) return rangeOf(one.request_range);
    if (one.request_put) return putOf(one.request_put);
    if (one.request_delete_range) return deleteOf(one.request_delete_range);
    if (one.request_txn) return nestedTxnOf(one.request_txn, left, depth + 1);
    throw etcdError('keyNotFound');
  };
  return {
    op: 'txn',
    compare: compare.map(compareOf),
    success: success.map(operationOf),
    failure: failure.map(operationOf),
  };
}

function compareOf(compare: Compare): EtcdCompare {
  const key = keyOf(compare);
  const is = compareResults[compare.result];
  const target = compareTargets[compare.target];
  if (is === undefined || target === undefined) throw etcdError('invalidCompare');
  const [field, name] = target;
  const operand = name === 'value' ? textOfBytes(bufferOf(compare.value ?? [])) : String(compare[name] ?? 0);
  return { key, end: byteStringOf(compare.range_end), field, is, operand };
}

interface Writes {
  readonly puts: Set<string>;
  readonly deletes: EtcdKeys[];
}

/**
 * Throws if a branch may put a key twice, or put and delete it. Like etcd, it overlooks a range without an end, and a delete in a
 * later nested transaction than the put.
 */
function writesOf(branch: readonly EtcdOperation[]): Writes {
  const puts = new Set<string>();
  const deletes: EtcdKeys[] = branch.filter((operation) => operation.op === 'delete');
  const add = (put: string): void => {
    const isDeleted = deletes.some(({ key, end }) => (end === '' ? put === key : put >= key && put < end));
    if (isDeleted || puts.has(put)) throw etcdError('duplicateKey');
    puts.add(put);
  };
  for (const operation of branch) {
    if (operation.op !== 'txn') continue;
    const success = writesOf(operation.success);
    const failure = writesOf(operation.failure);
    for (const key of new Set([...success.puts, ...failure.puts])) add(key);
    for (const keys of [...success.deletes, ...failure.deletes]) deletes.push(keys);
  }
  for (const operation of branch) if (operation.op === 'put') add(operation.key);
  return { puts, deletes };
}

/** Whether a read-only transaction asks for nothing but serializable reads. */
export function isSerializable({ success, failure }: TxnRequest): boolean {
  return [...success, ...failure].every(({ request_range }) => request_range?.serializable === true);
}
