import { grant, keepAlive, type Moment, statusOf } from '../commands/leases.js';
import type { Store } from '../store/store.js';
import { byteKey, storedKey } from './bytes.js';
import { Failure, orFailed } from './failure.js';
import { applyOperation } from './operations.js';
import type { EtcdWrite } from './types.js';

export function applyEtcd(store: Store, request: EtcdWrite, moment: Moment): object {
  return orFailed(() => ({ ...resultOf(store, request, moment), revision: store.changeNumber }));
}

export const leaseKeys = ({ leases }: Store, id: string): string[] => leases.keysOf(id).map(byteKey).sort();

function resultOf(store: Store, request: EtcdWrite, moment: Moment): object {
  switch (request.op) {
    case 'compact':
      // Not against the history's start: a client that compacts on a schedule must not fail because the limits were faster.
      if (request.revision <= store.compactedNumber) throw new Failure('compacted');
      if (request.revision > store.changeNumber) throw new Failure('futureRevision');
      store.compactedNumber = request.revision;
      store.history.compactNumber(request.revision);
      return {};
    case 'grant':
      if (store.leases.get(request.lease) !== undefined) throw new Failure('leaseExists');
      return { lease: grant(store, request.ttlMs, moment, request.lease || undefined) };
    case 'revoke':
      if (store.leases.get(request.lease) === undefined) throw new Failure('leaseNotFound');
      store.revoke(request.lease, moment.index, leaseKeys(store, request.lease).map(storedKey));
      return {};
    case 'keepAlive':
      return { ttlMs: keepAlive(store, request.lease, moment) ?? 0 };
    case 'timeToLive':
      return { status: statusOf(store, request.lease, moment) };
    case 'advertise':
      for (const id of store.clientUrls.keys()) if (!request.members.includes(id)) store.clientUrls.delete(id);
      store.clientUrls.set(request.member, request.url);
      return {};
    default:
      return applyOperation(store, request, moment);
  }
}
