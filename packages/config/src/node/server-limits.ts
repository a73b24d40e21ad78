import type { ResolvedConfig } from '../schema/config.js';

/** The options of `adminServer` that bound what its clients can make it hold. */
export function adminLimitsOf({ admin_api: api }: ResolvedConfig) {
  return {
    maxBodyBytes: api.max_body_size,
    maxEventStreams: api.max_event_streams,
    maxClientConnections: api.max_client_connections,
    maxClientWatches: api.max_client_watches,
    ...commonLimitsOf(api),
  };
}

/** The same for `etcdServer`. */
export function etcdLimitsOf({ etcd_api: api }: ResolvedConfig) {
  return {
    maxRequestBytes: api.max_request_size,
    maxTxnOperations: api.max_txn_ops,
    maxStreams: api.max_streams,
    ...(api.max_watchers !== undefined && { maxWatchers: api.max_watchers }),
    ...commonLimitsOf(api),
  };
}

/** A budget that is not set is left to the server, which derives it from the heap. */
function commonLimitsOf(api: ResolvedConfig['admin_api' | 'etcd_api']) {
  const { max_buffered_bytes: maxBufferedBytes, max_connection_buffered_bytes: maxConnectionBufferedBytes } = api;
  return {
    maxConnections: api.max_connections,
    ...(maxBufferedBytes !== undefined && { maxBufferedBytes }),
    ...(maxConnectionBufferedBytes !== undefined && { maxConnectionBufferedBytes }),
  };
}
