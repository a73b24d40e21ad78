import { applyEtcd } from '../etcd/commands.js';
import type { Version2Command } from '../protocol.js';
import type { Store } from '../store/store.js';
import { grant, keepAlive, type Moment } from './leases.js';
import { invalid } from './rejections.js';
import { applyTxn } from './txn.js';

export function applyVersion2(store: Store, command: Version2Command, moment: Moment): unknown {
  const { history } = store;
  switch (command.type) {
    case 'txn':
      return applyTxn(store, command, moment);
    case 'etcd':
      return applyEtcd(store, command.request, moment);
    case 'grant':
      return { ok: true, id: grant(store, command.ttlMs, moment) };
    case 'keepAlive':
      return { ok: keepAlive(store, command.lease, moment) !== null };
    case 'revoke': {
      const existed = store.leases.live(command.lease, moment.clusterTime) !== undefined;
      return { ok: true, existed, deleted: store.revoke(command.lease, moment.index) };
    }
    case 'compact':
      if (command.revision > moment.index) throw invalid(`revision ${command.revision} is in the future`);
      history.compact(command.revision);
      return { ok: true };
    case 'limitHistory': {
      const { maxChanges = history.limits.maxChanges, maxBytes = history.limits.maxBytes } = command;
      history.limits = { maxChanges, maxBytes };
      history.trim();
      return { ok: true };
    }
  }
}
