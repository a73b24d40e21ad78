import type { Config, SecurityConfig } from '@raft/config';
import { loadConfig } from '@raft/config';
import { silentLogger, type TlsOptions } from '@raft/core';
import { expect } from 'vitest';
import { tlsOf } from '../../src/node/tls.js';
import { certificateFiles } from '../support/certificates.js';
import { handedOn, type Observation, type Observations, readsSecret, revokes, shownBy } from './observation.js';

const mutual = shownBy(['config/test/tls.slow.test.ts', 'nodes with enable_mtls talk to each other, and to nobody']);
const encrypted = shownBy(['config/test/encryption.test.ts', 'hides what is stored from whoever has no key']);

/** How nodes encrypt with these keys, and a certificate. */
async function tlsWith(security: Config['security']): Promise<TlsOptions | undefined> {
  const files = await certificateFiles('a');
  const { config } = await loadConfig({ node_id: 'a', security: { ...files, ...security } }, { env: {} });
  const tls = await tlsOf(config, silentLogger);
  await tls?.stop?.();
  return tls?.options;
}

function tlsOption(security: Config['security'], option: Partial<TlsOptions>): Observation {
  const test = async () => expect(await tlsWith({ enable_tls: true, ...security })).toMatchObject(option);
  return [`connections have the option ${Object.keys(option)}`, test];
}

export const security: Observations<SecurityConfig> = {
  enable_tls: [
    'connections are encrypted',
    async () => {
      expect(await tlsWith({ enable_tls: true })).toMatchObject({ mutual: false });
      await expect(tlsWith({})).rejects.toThrow('security.enable_tls is false, but must be true');
    },
  ],
  cert_file: mutual,
  key_file: mutual,
  ca_file: mutual,
  crl_file: revokes,
  enable_mtls: mutual,
  key_passphrase: shownBy([
    'config/test/tls.slow.test.ts',
    'key_passphrase decrypts the keys of the node and of the admin API',
  ]),
  key_passphrase_file: readsSecret,
  peer_names: shownBy(['config/test/tls.slow.test.ts', 'peer_names maps the names in certificates to node ids']),
  min_tls_version: tlsOption({ min_tls_version: 'TLSv1.3' }, { minVersion: 'TLSv1.3' }),
  cipher_suites: tlsOption({ cipher_suites: ['AES', 'CHACHA20'] }, { ciphers: 'AES:CHACHA20' }),
  skip_verify: tlsOption({ skip_verify: true }, { skipVerify: true }),
  cluster_secret_file: readsSecret,
  cluster_secret: handedOn(
    { security: { cluster_secret: 'known to every node' } },
    ['transport.clusterSecret', 'known to every node'],
    ['transport-tcp/test/effects.test.ts', 'nodes connect only to nodes with the same clusterSecret'],
  ),
  previous_cluster_secrets_file: readsSecret,
  previous_cluster_secrets: handedOn(
    { security: { cluster_secret: 'known to every node', previous_cluster_secrets: ['known before'] } },
    ['transport.previousClusterSecrets', ['known before']],
    ['../tooling/vitest/cluster-secret.ts', 'a secret is changed node by node'],
  ),
  allow_unauthenticated: handedOn(
    { security: { allow_unauthenticated: true } },
    ['transport.allowUnauthenticated', true],
    ['../tooling/vitest/cluster-secret.ts', 'a secret is added node by node'],
  ),
  enable_encryption: encrypted,
  encryption_key_file: readsSecret,
  encryption_key: encrypted,
  previous_encryption_keys_file: readsSecret,
  previous_encryption_keys: encrypted,
};
