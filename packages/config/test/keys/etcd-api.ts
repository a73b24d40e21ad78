import { followsPolicy, reachesServer, revokes, shownBy } from './observation.js';

const file = 'config/test/etcd-api.test.ts';
const served = shownBy([file, 'is served only when enabled, at the configured address and with the configured limits']);
const secured = shownBy([file, 'is served over TLS, to certificates with the default role']);

export const etcdApi = {
  enabled: served,
  bind_addr: served,
  bind_port: served,
  advertise_url: served,
  default_role: secured,
  allow_unauthenticated: shownBy([file, 'needs the map, and consent to be open to the network']),
  max_request_size: served,
  max_txn_ops: served,
  progress_notify_interval: served,
  max_connections: reachesServer,
  max_streams: reachesServer,
  max_watchers: reachesServer,
  max_buffered_bytes: reachesServer,
  max_connection_buffered_bytes: reachesServer,
};

export const etcdTls = {
  cert_file: secured,
  key_file: secured,
  ca_file: secured,
  crl_file: revokes,
  min_tls_version: followsPolicy,
  cipher_suites: followsPolicy,
};
