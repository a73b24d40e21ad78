import { type GroupConfig, group, key, optionalKey } from '../schema/key.js';
import { address, choice, count, duration, flag, listeningPort, path, size, word } from '../schema/value-type.js';
import { bufferKeys } from './buffers.js';
import { tlsPolicyKeys } from './tls-policy.js';

const positive = () => count({ min: 1, max: 2 ** 31 - 1 });

export const etcdApi = group("etcd's v3 protocol, for a node whose state machine is the map of `@raft/kv`.", {
  enabled: key("Serve etcd's protocol.", flag(), false),
  bind_addr: key('The address to listen on.', address(), '127.0.0.1'),
  bind_port: key('The port to listen on; 0 is any free one.', listeningPort(), 2_379),
  advertise_url: optionalKey(
    "This member's client URL in etcd's member list.",
    word('a URL such as https://node-1.example:2379', /^https?:\/\/[^\s?#]+$/),
    { otherwise: '`bind_addr` and `bind_port`' },
  ),
  tls: group("Serve etcd's protocol over TLS.", {
    cert_file: optionalKey('The certificate, as PEM. It is reloaded when the file changes.', path()),
    key_file: optionalKey('The private key of `cert_file`, as PEM.', path()),
    ca_file: optionalKey(
      'Require client certificates from these authorities, as PEM. The role comes from the client certificate.',
      path(),
    ),
    crl_file: optionalKey('The revocation lists for client certificates.', path(), {
      otherwise: '`security.crl_file`',
    }),
    ...tlsPolicyKeys('on this port'),
  }),
  default_role: optionalKey(
    'The role of a client certificate that names none. Without this key, a certificate without a role is denied.',
    choice(['read', 'write', 'admin']),
  ),
  allow_unauthenticated: key(
    'Required to listen without `tls.ca_file` on a non-loopback address, under a host name, or beside encryption at rest.',
    flag(),
    false,
  ),
  max_request_size: key(
    'The largest write. If `raft.max_command_bytes` differs from its default, that key also limits the size of a write.',
    size({ min: 1, max: 256 * 1024 * 1024 }),
    1_536 * 1024,
  ),
  max_txn_ops: key(
    'The most comparisons of a transaction, and operations of each branch.',
    count({ min: 1, max: 10_000 }),
    128,
  ),
  progress_notify_interval: key(
    'How often an idle watch that asks for it is told the revision.',
    duration({ min: 1 }),
    600_000,
  ),
  max_connections: key('The maximum number of connections.', positive(), 4_096),
  max_streams: key('The most concurrent calls of one connection; its client queues the others.', positive(), 10_000),
  max_watchers: optionalKey('The most watchers of all connections. A streaming call counts as four.', positive(), {
    otherwise: 'one per 16 KiB of heap',
  }),
  ...bufferKeys(),
});

export type EtcdAPIConfig = GroupConfig<typeof etcdApi>;
