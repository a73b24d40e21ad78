import { textOfBytes } from '@raft/kv/etcd';
import { GrpcError, Status } from '../grpc/status.js';
import { byteStringOf, leaseOf } from '../protocol/messages.js';
import { keyOf } from '../protocol/requests.js';
import { asRecipeError, contend } from './contest.js';
import { type Context, type Methods, streamed, unary } from './method.js';

export function lockMethods(context: Context): Methods {
  const { backend, messages } = context;
  const encode = messages.encoder('LockResponse');
  const text = textOfBytes(Buffer.alloc(0));
  const unlock = async (key: () => string): Promise<object> => {
    const { revision } = await backend.write({ op: 'delete', key: key(), end: '', previous: false });
    return { header: backend.header(revision) };
  };
  return {
    'v3lockpb.Lock/Lock': {
      ...streamed(context, ['write', 'LockRequest'], async (request, call) => {
        const wanted = { name: byteStringOf(request.name), lease: leaseOf(request.lease), text };
        const won = await contend(backend, call, wanted).catch(asRecipeError);
        if (won === undefined) throw new GrpcError(Status.unknown, 'mutex: session is expired');
        call.finish({ parts: [encode({ header: backend.header(won.revision), key: Buffer.from(won.key, 'latin1') })] });
      }),
      type: 'unary',
    },
    'v3lockpb.Lock/Unlock': unary(context, ['write', 'UnlockRequest', 'HeaderResponse'], (request) =>
      unlock(() => keyOf(request)).catch(asRecipeError),
    ),
  };
}
