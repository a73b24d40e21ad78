import { isLoopbackHost } from '@raft/base/helpers';
import { isMasked, type Secret } from '../values/secret.js';
import { type Rule, usesTls } from './rule.js';

const minTokenLength = 16;

const isStrong = (token: Secret | undefined): boolean =>
  token === undefined || isMasked(token) || token.reveal().length >= minTokenLength;

const strongBeyondLoopback = `${minTokenLength} characters or more, unless \`admin_api.bind_addr\` is loopback. Make a token with: openssl rand -base64 32`;

/** A credential that is given is used, is strong where the network can try it, and is not sent in plain text by default. */
export const credentialRules: readonly Rule[] = [
  {
    key: 'security.enable_tls',
    concernsRunningNode: true,
    must: 'be true, or `security.enable_mtls`, to use `security.cert_file`, `security.key_file` or `security.ca_file`. If the cluster runs without TLS, remove them',
    holds: (config) => {
      const { cert_file, key_file, ca_file } = config.security;
      return usesTls(config) || (cert_file ?? key_file ?? ca_file) === undefined;
    },
  },
  {
    key: 'security.enable_encryption',
    must: 'be true to use `security.encryption_key` or `security.previous_encryption_keys`. If the node has unencrypted data, list none as a previous key',
    holds: ({ security: { enable_encryption, encryption_key, previous_encryption_keys } }) =>
      enable_encryption || (encryption_key === undefined && previous_encryption_keys.length === 0),
  },
  {
    key: 'admin_api.enable_auth',
    concernsRunningNode: true,
    must: 'be true to use `admin_api.api_key`, `admin_api.tokens` or `admin_api.tls.ca_file`. Give the clients their credentials first, or remove these keys',
    holds: ({ admin_api: { enable_auth, api_key, tokens, tls } }) =>
      enable_auth || (api_key === undefined && tokens.length === 0 && tls.ca_file === undefined),
  },
  {
    key: 'admin_api.api_key',
    concernsRunningNode: true,
    must: `have ${strongBeyondLoopback}`,
    holds: ({ admin_api: { bind_addr, api_key } }) => isLoopbackHost(bind_addr) || isStrong(api_key),
  },
  {
    key: 'admin_api.tokens',
    concernsRunningNode: true,
    must: `each have ${strongBeyondLoopback}`,
    holds: ({ admin_api: { bind_addr, tokens } }) =>
      isLoopbackHost(bind_addr) || tokens.every(({ token }) => isStrong(token)),
  },
  {
    key: 'discovery.endpoints',
    concernsRunningNode: true,
    must: 'start with https:// when there is a `discovery.token` or `discovery.password`, unless they are loopback. To send it in plain text, write http://',
    holds: ({ discovery: { endpoints, token, password } }) =>
      (token ?? password) === undefined ||
      endpoints.every((endpoint) => endpoint.includes('://') || isLoopbackHost(endpoint.replace(/:\d+$/, ''))),
  },
];
