import { isLoopbackHost } from '@raft/base/helpers';
import { isMasked } from '../values/secret.js';
import { credentialRules } from './credentials.js';
import { type Rule, usesTls } from './rule.js';

const seeEncryption = 'See docs/guides/security.md#encryption-at-rest';

/** Rules for encryption keys, certificates and authentication. */
export const protectionRules: readonly Rule[] = [
  {
    key: 'security.cert_file',
    must: 'be set when `security.enable_tls` or `security.enable_mtls` is true',
    holds: (config) => !usesTls(config) || config.security.cert_file !== undefined,
  },
  {
    key: 'security.key_file',
    must: 'be set when `security.enable_tls` or `security.enable_mtls` is true',
    holds: (config) => !usesTls(config) || config.security.key_file !== undefined,
  },
  {
    key: 'security.ca_file',
    must: 'be set when `security.enable_mtls` is true',
    holds: ({ security }) => !security.enable_mtls || security.ca_file !== undefined,
  },
  {
    key: 'security.crl_file',
    must: 'be left out unless certificates are checked against a `ca_file`: that of `security` with TLS, of `admin_api.tls` or of `etcd_api.tls`',
    holds: (config) =>
      config.security.crl_file === undefined ||
      (usesTls(config) && !config.security.skip_verify && config.security.ca_file !== undefined) ||
      (config.admin_api.tls.ca_file ?? config.etcd_api.tls.ca_file) !== undefined,
  },
  {
    key: 'security.peer_names',
    must: 'have at least one name',
    holds: ({ security }) => security.peer_names?.length !== 0,
  },
  {
    key: 'security.encryption_key',
    must: 'be set when `security.enable_encryption` is true',
    holds: ({ security }) => !security.enable_encryption || security.encryption_key !== undefined,
  },
  {
    key: 'storage.postgres.dsn',
    must: 'be set when `storage.type` is postgres',
    holds: ({ storage }) => storage.type !== 'postgres' || storage.postgres.dsn !== undefined,
  },
  {
    key: 'admin_api.api_key',
    must: 'be set, or `admin_api.tokens` or `admin_api.tls.ca_file`, when `admin_api.enable_auth` is true',
    holds: ({ admin_api: { enable_auth, api_key, tokens, tls } }) =>
      !enable_auth || api_key !== undefined || tokens.length > 0 || tls.ca_file !== undefined,
  },
  {
    key: 'admin_api.tokens',
    must: 'give each token with the role `user` the `name` of that user',
    holds: ({ admin_api: { tokens } }) => tokens.every(({ role, name }) => role !== 'user' || name !== undefined),
  },
  {
    key: 'admin_api.tokens',
    must: 'differ from each other, and from `admin_api.api_key`',
    holds: ({ admin_api: { api_key, tokens } }) => {
      const texts = [...tokens.map(({ token }) => token), ...(api_key === undefined ? [] : [api_key])].filter(
        (secret) => !isMasked(secret),
      );
      return new Set(texts.map((secret) => secret.reveal())).size === texts.length;
    },
  },
  {
    key: 'admin_api.allow_unauthenticated',
    must: 'be true to listen on `admin_api.bind_addr`, which is not loopback, without `admin_api.enable_auth`',
    holds: ({ admin_api: { enabled, enable_auth, bind_addr, allow_unauthenticated } }) =>
      !enabled || enable_auth || isLoopbackHost(bind_addr) || allow_unauthenticated,
  },
  {
    key: 'etcd_api.allow_unauthenticated',
    must: 'be true to listen on `etcd_api.bind_addr`, which is not loopback, without `etcd_api.tls.ca_file`',
    holds: ({ etcd_api: { enabled, tls, bind_addr, allow_unauthenticated } }) =>
      !enabled || tls.ca_file !== undefined || isLoopbackHost(bind_addr) || allow_unauthenticated,
  },
  {
    key: 'etcd_api.default_role',
    must: 'be left out unless there is an `etcd_api.tls.ca_file`',
    holds: ({ etcd_api: { default_role, tls } }) => default_role === undefined || tls.ca_file !== undefined,
  },
  {
    key: 'admin_api.enable_auth',
    concernsRunningNode: true,
    must: `be true with \`security.enable_encryption\`, or every user of the machine can download the data. Otherwise set \`admin_api.enabled\` to false, or \`admin_api.allow_unauthenticated\` to true. ${seeEncryption}`,
    holds: ({ security, admin_api: { enabled, enable_auth, allow_unauthenticated } }) =>
      !security.enable_encryption || !enabled || enable_auth || allow_unauthenticated,
  },
  {
    key: 'etcd_api.tls.ca_file',
    concernsRunningNode: true,
    must: `be set with \`etcd_api.enabled\` and \`security.enable_encryption\`, or every user of the machine can read the data. Otherwise set \`etcd_api.allow_unauthenticated\` to true. ${seeEncryption}`,
    holds: ({ security, etcd_api: { enabled, tls, allow_unauthenticated } }) =>
      !security.enable_encryption || !enabled || tls.ca_file !== undefined || allow_unauthenticated,
  },
  {
    key: 'backup.encryption_key',
    concernsRunningNode: true,
    must: `be set with \`backup.directory\` and \`security.enable_encryption\`, or the scheduled backups are plain text. Make a key with: openssl rand -base64 32. ${seeEncryption}`,
    holds: ({ backup, security }) =>
      backup.directory === undefined || !security.enable_encryption || backup.encryption_key !== undefined,
  },
  ...credentialRules,
  ...tlsRules('admin_api'),
  ...tlsRules('etcd_api'),
];

function tlsRules(api: 'admin_api' | 'etcd_api'): Rule[] {
  return [
    {
      key: `${api}.tls.key_file`,
      must: `be set together with \`${api}.tls.cert_file\``,
      holds: ({ [api]: { tls } }) => (tls.cert_file === undefined) === (tls.key_file === undefined),
    },
    {
      key: `${api}.tls.ca_file`,
      must: `be left out unless there is an \`${api}.tls.cert_file\``,
      holds: ({ [api]: { tls } }) => tls.ca_file === undefined || tls.cert_file !== undefined,
    },
    {
      key: `${api}.tls.crl_file`,
      must: `be left out unless there is an \`${api}.tls.ca_file\``,
      holds: ({ [api]: { tls } }) => tls.crl_file === undefined || tls.ca_file !== undefined,
    },
  ];
}
