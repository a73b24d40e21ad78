import { Pacer } from '@raft/core';
import { type EtcdOperation, type EtcdOutcome, isReadOnly } from '@raft/kv/etcd';
import { etcdError } from '../protocol/errors.js';
import { numberOf } from '../protocol/messages.js';
import { deleteOf, isSerializable, putOf, rangeOf, txnOf } from '../protocol/requests.js';
import { responseOf } from '../protocol/responses.js';
import { type Context, type Methods, paced, unary } from './method.js';

export function kvMethods(context: Context): Methods {
  const { backend, settings } = context;
  const respond = (outcome: EtcdOutcome): object => responseOf(outcome, backend.header(outcome.revision));
  const write = async (operation: EtcdOperation, bytes: number): Promise<object> => {
    if (bytes > settings.maxRequestBytes) throw etcdError('requestTooLarge');
    return respond(await backend.write(operation));
  };
  const pacer = new Pacer();
  return {
    'KV/Range': unary(context, ['read', 'RangeRequest', 'RangeResponse'], async (request) =>
      respond(await backend.read(rangeOf(request), request.serializable ? 'local' : 'linearizable')),
    ),
    'KV/Put': paced(
      pacer,
      unary(context, ['write', 'PutRequest', 'PutResponse'], (request, { bytes }) => write(putOf(request), bytes)),
    ),
    'KV/DeleteRange': paced(
      pacer,
      unary(context, ['write', 'DeleteRangeRequest', 'DeleteRangeResponse'], (request, { bytes }) =>
        write(deleteOf(request), bytes),
      ),
    ),
    'KV/Txn': paced(
      pacer,
      unary(context, ['read', 'TxnRequest', 'TxnResponse'], async (request, { bytes, authorize }) => {
        const txn = txnOf(request, settings.maxTxnOperations);
        if (isReadOnly(txn))
          return respond(await backend.read(txn, isSerializable(request) ? 'local' : 'linearizable'));
        authorize('write');
        return write(txn, bytes);
      }),
    ),
    'KV/Compact': unary(context, ['write', 'CompactionRequest', 'HeaderResponse'], async (request) => {
      const { revision } = await backend.write({ op: 'compact', revision: numberOf(request.revision) });
      return { header: backend.header(revision) };
    }),
  };
}
