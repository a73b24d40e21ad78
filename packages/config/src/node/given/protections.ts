import type { Storage, Transport } from '@raft/core';
import { invalidConfig, type LoadedConfig } from '../../load.js';
import type { Rule } from '../../rules/rule.js';
import { brokenIn } from '../../rules/validate.js';
import type { ResolvedConfig } from '../../schema/config.js';
import { isSet } from '../changes.js';
import { settingsOf } from './transport-keys.js';

const must =
  'agree with the transport that is given in code, which it does not reach. Give that transport the same clusterSecret or tls where you create it';

/** Throws `RAFT_INVALID_CONFIG` if the configuration promises a protection that `transport` is not known to have. */
export function requireProtections(transport: Transport, loaded: LoadedConfig): void {
  const { config } = loaded;
  const rules = Object.entries(protectionsOf(transport, config)).map(([key, hasIt]) => ({
    key,
    must,
    holds: () => hasIt || !isSet(config, key),
  }));
  requireAll(rules, loaded);
}

/** Throws `RAFT_INVALID_CONFIG` if `storage` encrypts by itself, and the scheduled backups would not. */
export function requireBackupKey(storage: Storage, loaded: LoadedConfig): void {
  const rule: Rule = {
    key: 'backup.encryption_key',
    must: 'be set with `backup.directory` and an encrypted storage that is given in code, or the scheduled backups are plain text. Make a key with: openssl rand -base64 32',
    holds: ({ backup }) => backup.directory === undefined || backup.encryption_key !== undefined,
  };
  if (storage.isEncrypted) requireAll([rule], loaded);
}

function requireAll(rules: readonly Rule[], { config, files }: LoadedConfig): void {
  const problems = brokenIn(config, rules, {
    originOf: () => ({ source: files.at(-1) ?? 'the configuration', line: null }),
  });
  if (problems.length > 0) throw invalidConfig(problems);
}

/** The keys that protect the configured transport, each with whether `transport` has that protection itself. */
function protectionsOf(transport: Transport, { security }: ResolvedConfig): Record<string, boolean> {
  const { tls, clusterSecret, previousClusterSecrets = [] } = settingsOf(transport);
  const secrets = {
    'security.cluster_secret': clusterSecret === security.cluster_secret?.reveal(),
    'security.previous_cluster_secrets': security.previous_cluster_secrets.every((secret) =>
      previousClusterSecrets.includes(secret.reveal()),
    ),
  };
  if (!(security.enable_tls || security.enable_mtls)) return secrets;
  const hasTls = tls !== undefined && (tls.skipVerify !== true || security.skip_verify);
  return {
    ...secrets,
    'security.enable_tls': hasTls,
    'security.enable_mtls': hasTls && tls.mutual !== false,
    'security.peer_names': tls?.peerNames !== undefined,
    'security.min_tls_version': tls?.minVersion === security.min_tls_version,
    'security.cipher_suites': tls?.ciphers !== undefined,
    'security.crl_file': Object(tls?.credentials).hasRevocationList === true,
  };
}
