import { textOfBytes } from '@raft/kv/etcd';
import type { Caller } from '../auth/caller.js';
import { GrpcError, Status } from '../grpc/status.js';
import { byteStringOf, leaseOf, type Requests } from '../protocol/messages.js';
import { keyOf } from '../protocol/requests.js';
import { asRecipeError, contend } from './contest.js';
import { type Context, type Methods, streamed, unary } from './method.js';

export function lockMethods(context: Context): Methods {
  const { backend, messages } = context;
  const encode = messages.encoder('LockResponse');
  const text = textOfBytes(Buffer.alloc(0));
  const unlock = async (request: Requests['UnlockRequest'], caller: Caller): Promise<object> => {
    const { revision } = await caller.write({ op: 'delete', key: keyOf(request), end: '', previous: false });
    return { header: backend.header(revision) };
  };
  return {
    'v3lockpb.Lock/Lock': {
      ...streamed(context, ['write', 'LockRequest'], async (request, call, caller) => {
        const wanted = { name: byteStringOf(request.name), lease: leaseOf(request.lease), text };
        const won = await contend(caller, call, wanted).catch(asRecipeError);
        if (won === undefined) throw new GrpcError(Status.unknown, 'mutex: session is expired');
        call.finish({ parts: [encode({ header: backend.header(won.revision), key: Buffer.from(won.key, 'latin1') })] });
      }),
      type: 'unary',
    },
    'v3lockpb.Lock/Unlock': unary(context, ['write', 'UnlockRequest', 'HeaderResponse'], (request, { caller }) =>
      unlock(request, caller).catch(asRecipeError),
    ),
  };
}
