import { RaftError } from '@raft/core';
import { type EtcdOperation, type EtcdRange, type EtcdTxn, isReadOnly } from '@raft/kv/etcd';
import type { Body } from '../grpc/body.js';
import { requestSizeAdvice } from '../grpc/status.js';
import { etcdError } from '../protocol/errors.js';
import { numberOf } from '../protocol/messages.js';
import { deleteOf, isSerializable, putOf, rangeOf, txnOf } from '../protocol/requests.js';
import { kvResponder } from '../protocol/responses.js';
import { countTxnItems } from '../protocol/txn-size.js';
import { type CallInfo, type Context, type Methods, type UnaryMethod, unary, unaryBody } from './method.js';

/** What a comparison or an operation takes on the heap while its transaction is pending. */
const txnItemBytes = 400;
/** The response to a write is never dropped if it holds less than this. */
const smallBytes = 8 * 1024;

const paced = (method: UnaryMethod): UnaryMethod => ({ ...method, isPaced: true });

export function kvMethods(context: Context): Methods {
  const { backend, settings, messages, budget } = context;
  // The values of a long list are in the map anyway, and must leave room for the answers of others.
  const respond = kvResponder(messages, 0.4 * budget.maxBytes);
  const read = async (request: EtcdRange | EtcdTxn, isLocal: boolean, { account, caller }: CallInfo): Promise<Body> => {
    const outcome = await caller.read(request, isLocal ? 'local' : 'linearizable', account);
    return respond(outcome, backend.header(outcome.revision));
  };
  const write = async (operation: EtcdOperation, call: CallInfo): Promise<Body> => {
    if (call.bytes > settings.maxRequestBytes) {
      // Clients compare etcd's text for this error, so only the log gets this message.
      const what = `the request has ${call.bytes} bytes, and the limit is ${settings.maxRequestBytes}`;
      throw new RaftError('RAFT_COMMAND_TOO_LARGE', `${what}; ${requestSizeAdvice}`);
    }
    const outcome = await call.caller.write(operation);
    const body = respond(outcome, backend.header(outcome.revision));
    // It was applied, so the error must be the one after which clients do not assume otherwise.
    if (body.heldBytes! > smallBytes && call.account.isOverdrawn) throw etcdError('timeout');
    return body;
  };
  const txn = unaryBody(context, ['read', 'TxnRequest'], (request, call) => {
    const operation = txnOf(request, settings.maxTxnOperations);
    if (isReadOnly(operation)) return read(operation, isSerializable(request), call);
    call.caller.origin.authorize('write');
    return write(operation, call);
  });
  return {
    'KV/Range': unaryBody(context, ['read', 'RangeRequest'], (request, call) =>
      read(rangeOf(request), request.serializable, call),
    ),
    'KV/Put': paced(unaryBody(context, ['write', 'PutRequest'], (request, call) => write(putOf(request), call))),
    'KV/DeleteRange': paced(
      unaryBody(context, ['write', 'DeleteRangeRequest'], (request, call) => write(deleteOf(request), call)),
    ),
    'KV/Txn': paced({ ...txn, overheadOf: (request) => countTxnItems(request) * txnItemBytes }),
    'KV/Compact': unary(context, ['write', 'CompactionRequest', 'HeaderResponse'], async (request, { caller }) => {
      const { revision } = await caller.write({ op: 'compact', revision: numberOf(request.revision) });
      return { header: backend.header(revision) };
    }),
  };
}
