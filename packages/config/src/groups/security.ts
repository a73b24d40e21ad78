import { type GroupConfig, group, key, optionalKey, secretFileKey } from '../schema/key.js';
import { flag, list, path, secret, word } from '../schema/value-type.js';
import { tlsPolicyKeys } from './tls-policy.js';

/** 32 bytes: 64 hexadecimal digits, or 43 of base64 (either alphabet) with optional padding. */
const keyText = '[0-9a-fA-F]{64}|[A-Za-z0-9+/_-]{43}=?';

export const encryptionKey = () => secret('32 bytes as base64 or hex', new RegExp(`^(?:${keyText})$`));
const previousKey = () => secret('32 bytes as base64 or hex, or none', new RegExp(`^(?:${keyText}|none)$`));

const peerName = () =>
  word(
    'a DNS name or URI such as `{id}.raft.svc`, `*.raft.svc` or `spiffe://example.org/{id}`',
    /^(?:(?:\*\.)?(?:[\w-]|\{id\})+(?:\.(?:[\w-]|\{id\})+)*|[a-z][a-z0-9+.-]*:(?:[^\s{}*]|\{id\})+)$/,
  );

export const security = group('Peer authentication, and encryption in transit and at rest.', {
  enable_tls: key(
    'Encrypt traffic between nodes with certificates. Without `enable_mtls`, this authenticates no node that connects.',
    flag(),
    false,
  ),
  cert_file: optionalKey(
    "This node's certificate and any intermediates, as PEM or DER. Replace the file, and the node uses the new one at once.",
    path(),
  ),
  key_file: optionalKey(
    'The private key of `cert_file`, as PEM or DER. The key and the certificate may be in one file.',
    path(),
  ),
  key_passphrase: optionalKey(
    'The passphrase of `key_file`, and of that key under `admin_api.tls` and `etcd_api.tls`, if they are encrypted.',
    secret(),
    { live: true },
  ),
  key_passphrase_file: secretFileKey('key_passphrase', { live: true }),
  ca_file: optionalKey('The trusted certificate authorities, as PEM or DER, including the root.', path(), {
    otherwise: "the system's",
  }),
  crl_file: optionalKey(
    '[Revocation lists](security.md#revocation-lists), as `raft certs revoke` writes them. Replace the file, and revoked certificates lose their connections within seconds.',
    path(),
  ),
  enable_mtls: key(
    'Mutual TLS: a peer is accepted only under the `node_id` in its certificate. Implies `enable_tls`.',
    flag(),
    false,
  ),
  peer_names: optionalKey(
    'The names that make a certificate valid for a node; `{id}` stands for its `node_id`. The holder of a name without `{id}` can act as any node. See [Security](../guides/security.md#names-in-certificates).',
    list(peerName()),
    { otherwise: '`["{id}"]`' },
  ),
  ...tlsPolicyKeys('between nodes'),
  skip_verify: key(
    'Accept any certificate: encryption without authentication. For tests: beyond loopback, it needs `allow_unauthenticated`.',
    flag(),
    false,
  ),
  cluster_secret: optionalKey(
    'A random secret that all members share. It keeps other nodes out, and encrypts the traffic between members unless certificates do. Beyond loopback, it needs 16 characters or more.',
    secret(),
  ),
  cluster_secret_file: secretFileKey('cluster_secret'),
  previous_cluster_secrets: key(
    'Secrets that other members may still have while you [change the secret](../guides/security.md#change-the-secret). A text without brackets, or a file, is one secret.',
    // A part of a secret that was split at its commas would be a weak secret of its own.
    { ...list(secret()), isUnsplit: true as const },
    [],
  ),
  previous_cluster_secrets_file: secretFileKey('previous_cluster_secrets'),
  allow_unauthenticated: key(
    'Also connect to nodes that have no secret, in plain text. Beyond loopback, a node needs `cluster_secret`, `enable_mtls` or this exception.',
    flag(),
    false,
  ),
  enable_encryption: key('Encrypt data at rest.', flag(), false),
  encryption_key: optionalKey('The encryption key.', encryptionKey()),
  encryption_key_file: secretFileKey('encryption_key'),
  previous_encryption_keys: key(
    'Previous keys, to read data encrypted with them; `none` for data stored unencrypted.',
    list(previousKey()),
    [],
  ),
  previous_encryption_keys_file: secretFileKey('previous_encryption_keys'),
});

export type SecurityConfig = GroupConfig<typeof security>;
