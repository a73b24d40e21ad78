import { etcdError } from '../protocol/errors.js';
import { leaseOf, numberOf } from '../protocol/messages.js';
import { keyBytes } from '../protocol/responses.js';
import { type Context, type Methods, unary } from './method.js';

/** In seconds, as in etcd with its default election timeout. */
const minTtl = 2;
const maxTtl = 9_000_000_000;
/** Clients renew all their leases on one stream; this many are renewed at once. */
const maxPendingRenewals = 1_000;

const seconds = (ms: number): number => Math.floor(ms / 1_000);

export function leaseMethods(context: Context): Methods {
  const { backend, messages } = context;
  const [decode, encode] = [messages.decoder('LeaseRequest'), messages.encoder('LeaseResponse')];
  const keepAlive = async (message: Buffer): Promise<Uint8Array> => {
    const { ID } = decode(message);
    const { ttlMs, revision } = await backend.write({ op: 'keepAlive', lease: leaseOf(ID) });
    // A native lease may be shorter than a second, and 0 would say that it has ended.
    return encode({ header: backend.header(revision), ID, TTL: ttlMs === 0 ? 0 : Math.max(1, seconds(ttlMs)) });
  };
  return {
    'Lease/LeaseGrant': unary(context, ['write', 'LeaseGrantRequest', 'LeaseResponse'], async (request) => {
      const TTL = Math.max(minTtl, numberOf(request.TTL));
      if (TTL > maxTtl) throw etcdError('leaseTooLong');
      const { lease, revision } = await backend.write({ op: 'grant', lease: leaseOf(request.ID), ttlMs: TTL * 1_000 });
      return { header: backend.header(revision), ID: lease, TTL };
    }),
    'Lease/LeaseRevoke': unary(context, ['write', 'LeaseRequest', 'HeaderResponse'], async ({ ID }) => ({
      header: backend.header((await backend.write({ op: 'revoke', lease: leaseOf(ID) })).revision),
    })),
    'Lease/LeaseTimeToLive': unary(context, ['read', 'LeaseRequest', 'LeaseTimeToLiveResponse'], async (request) => {
      const { ID } = request;
      const lease = leaseOf(ID);
      // Only the log has the time.
      const { status, revision } = await backend.write({ op: 'timeToLive', lease });
      const header = backend.header(revision);
      if (status === null) return { header, ID, TTL: -1 };
      const keys = request.keys ? (await backend.read({ op: 'leaseKeys', lease }, 'local')).keys.map(keyBytes) : [];
      return { header, ID, TTL: seconds(status.remainingMs), grantedTTL: seconds(status.ttlMs), keys };
    }),
    'Lease/LeaseLeases': unary(context, ['read', 'Empty', 'LeaseLeasesResponse'], async () => {
      const { leases, revision } = await backend.read({ op: 'leases' }, 'linearizable');
      return { header: backend.header(revision), leases: leases.map((ID) => ({ ID })) };
    }),
    'Lease/LeaseKeepAlive': {
      role: 'write',
      stream: (call) =>
        new Promise((resolve, reject) => {
          const renewAll = async (): Promise<void> => {
            let sent: Promise<unknown> = Promise.resolve();
            let count = 0;
            for await (const message of call.requests()) {
              // Responses keep the order of the requests.
              sent = Promise.all([keepAlive(message), sent]).then(([response]) => call.send(response));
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
