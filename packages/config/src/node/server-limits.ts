import type { ResolvedConfig } from '../schema/config.js';
import { adminLimitNames, bufferNames } from './option-names.js';
import { renamed } from './renamed.js';

/** A budget that is not set is left to the server, which derives it from the heap. */
const common = { max_connections: 'maxConnections', ...bufferNames } as const;

const etcd = {
  max_request_size: 'maxRequestBytes',
  max_txn_ops: 'maxTxnOperations',
  max_streams: 'maxStreams',
  max_watchers: 'maxWatchers',
} as const;

/** The options of `adminServer` that bound what its clients can make it hold. */
export function adminLimitsOf(config: ResolvedConfig) {
  return renamed(config.admin_api, { ...common, ...adminLimitNames, max_body_size: 'maxBodyBytes' });
}

/** The same for `etcdServer`. */
export function etcdLimitsOf(config: ResolvedConfig) {
  return renamed(config.etcd_api, { ...common, ...etcd });
}
