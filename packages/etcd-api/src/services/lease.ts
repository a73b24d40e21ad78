import type { Caller } from '../auth/caller.js';
import { etcdError } from '../protocol/errors.js';
import { leaseOf, numberOf } from '../protocol/messages.js';
import { keyList, leaseList } from '../protocol/responses.js';
import { type Context, type Methods, unary, unaryBody } from './method.js';

/** In seconds, as in etcd with its default election timeout. */
const minTtl = 2;
const maxTtl = 9_000_000_000;
/** Clients renew all their leases on one stream; this many are renewed at once. */
const maxPendingRenewals = 1_000;

/** What a pending renewal takes on the heap, and a key or lease in a list. */
const renewalBytes = 2_048;
const itemBytes = 32;

const seconds = (ms: number): number => Math.floor(ms / 1_000);

export function leaseMethods(context: Context): Methods {
  const { backend, messages } = context;
  const decode = messages.decoder('LeaseRequest');
  const encode = messages.encoder('LeaseResponse');
  const encodeStatus = messages.encoder('LeaseTimeToLiveResponse');
  const encodeLeases = messages.encoder('LeaseLeasesResponse');
  const keepAlive = async (message: Buffer, caller: Caller): Promise<Uint8Array> => {
    const { ID } = decode(message);
    const { ttlMs, revision } = await caller.write({ op: 'keepAlive', lease: leaseOf(ID) });
    // A native lease may be shorter than a second, and 0 would say that it has ended.
    return encode({ header: backend.header(revision), ID, TTL: ttlMs === 0 ? 0 : Math.max(1, seconds(ttlMs)) });
  };
  return {
    'Lease/LeaseGrant': unary(context, ['write', 'LeaseGrantRequest', 'LeaseResponse'], async (request, { caller }) => {
      const TTL = Math.max(minTtl, numberOf(request.TTL));
      if (TTL > maxTtl) throw etcdError('leaseTooLong');
      const { lease, revision } = await caller.write({ op: 'grant', lease: leaseOf(request.ID), ttlMs: TTL * 1_000 });
      return { header: backend.header(revision), ID: lease, TTL };
    }),
    'Lease/LeaseRevoke': unary(context, ['write', 'LeaseRequest', 'HeaderResponse'], async ({ ID }, { caller }) => ({
      header: backend.header((await caller.write({ op: 'revoke', lease: leaseOf(ID) })).revision),
    })),
    'Lease/LeaseTimeToLive': unaryBody(context, ['read', 'LeaseRequest'], async (request, { account, caller }) => {
      const { ID } = request;
      const lease = leaseOf(ID);
      // It changes nothing, but it is a command, because the cluster's time is only known at an entry of the log.
      const { status, revision } = await caller.write({ op: 'timeToLive', lease });
      const header = backend.header(revision);
      if (status === null) return { parts: [encodeStatus({ header, ID, TTL: -1 })] };
      const { keys } = request.keys ? await caller.read({ op: 'leaseKeys', lease }, 'local', account) : { keys: [] };
      const head = encodeStatus({ header, ID, TTL: seconds(status.remainingMs), grantedTTL: seconds(status.ttlMs) });
      return { parts: [head, keyList(keys)], heldBytes: keys.length * itemBytes };
    }),
    'Lease/LeaseLeases': unaryBody(context, ['read', 'Empty'], async (_, { account, caller }) => {
      const { leases, revision } = await caller.read({ op: 'leases' }, 'linearizable', account);
      return {
        parts: [encodeLeases({ header: backend.header(revision) }), leaseList(leases)],
        heldBytes: leases.length * itemBytes,
      };
    }),
    'Lease/LeaseKeepAlive': {
      role: 'write',
      stream: (call, caller) =>
        new Promise((resolve, reject) => {
          const holder = caller.established();
          const renewAll = async (): Promise<void> => {
            let sent: Promise<unknown> = Promise.resolve();
            let count = 0;
            for await (const message of call.requests()) {
              // Without room in the budget, the stream goes on with one renewal at a time.
              const counted = call.account.receive(renewalBytes) ? renewalBytes : 0;
              if (counted === 0) await sent;
              const renewed = keepAlive(message, holder).finally(() => call.account.answered(counted));
              // Responses keep the order of the requests.
              sent = Promise.all([renewed, sent]).then(([response]) => call.send({ parts: [response] }));
              sent.catch(reject);
              if (++count % maxPendingRenewals === 0) await sent;
            }
            await sent;
          };
          renewAll().then(resolve, reject);
        }),
    },
  };
}
