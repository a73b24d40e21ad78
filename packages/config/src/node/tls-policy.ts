import { createSecureContext, getCiphers } from 'node:tls';
import { RaftError, type TlsOptions } from '@raft/core';
import type { ResolvedConfig } from '../schema/config.js';

type Policy = Pick<ResolvedConfig['security'], 'min_tls_version' | 'cipher_suites'>;

/** The options of the server of a client port. Throws if the ciphers cannot be used. */
export function tlsPolicyOf(
  config: ResolvedConfig,
  api: 'admin_api' | 'etcd_api',
): Pick<TlsOptions, 'minVersion' | 'ciphers'> {
  const { min_tls_version: minVersion, cipher_suites = [] } = config[api].tls;
  if (cipher_suites.length === 0) return { minVersion };
  const ciphers = cipher_suites.join(':');
  try {
    // Node takes every `TLS_…` for a cipher of TLS 1.3. With Go's names for those of TLS 1.2, no client could connect.
    const foreign = accepted(config[api].tls).suites13.find((name) => !getCiphers().includes(name.toLowerCase()));
    if (foreign !== undefined) throw new Error(`${foreign} is not a cipher of TLS 1.3`);
    createSecureContext({ ciphers });
  } catch (cause) {
    const message = `${api}.tls.cipher_suites cannot be used (${(cause as Error).message}): use the names that \`openssl ciphers\` lists`;
    throw new RaftError('RAFT_INVALID_CONFIG', message, { cause });
  }
  return { minVersion, ciphers };
}

/** The warning for a policy under `security` that a client port does not follow; undefined if there is no such port. */
export function laxPortsWarning(config: ResolvedConfig): string | undefined {
  const { security } = config;
  if (!(security.enable_tls || security.enable_mtls)) return undefined;
  const keys = (['admin_api', 'etcd_api'] as const).flatMap((api) => {
    const { enabled, tls } = config[api];
    return enabled && tls.cert_file !== undefined ? laxKeys(tls, security).map((name) => `${api}.tls.${name}`) : [];
  });
  if (keys.length === 0) return undefined;
  return `the TLS policy under security applies only between nodes, and a port for clients accepts more. To restrict that too, set ${keys.join(', ')}`;
}

function laxKeys(port: Policy, strict: Policy): (keyof Policy)[] {
  const own = accepted(port);
  const other = accepted(strict);
  const hasOlderVersion = own.hasTls12 && !other.hasTls12;
  const hasMoreCiphers =
    exceeds(own.suites13, other.suites13) || (own.hasTls12 && other.hasTls12 && exceeds(own.suites12, other.suites12));
  return [
    ...(hasOlderVersion ? ['min_tls_version' as const] : []),
    ...(hasMoreCiphers ? ['cipher_suites' as const] : []),
  ];
}

/** As in Node: the names `TLS_…` are those of TLS 1.3, and a list with no others turns TLS 1.2 off. */
function accepted({ min_tls_version, cipher_suites = [] }: Policy) {
  const names = cipher_suites.flatMap((entry) => entry.split(':'));
  const suites13 = names.filter((name) => name.startsWith('TLS_'));
  const suites12 = names.filter((name) => !name.startsWith('TLS_'));
  return { suites12, suites13, hasTls12: min_tls_version === 'TLSv1.2' && (suites12.length > 0 || names.length === 0) };
}

/** An empty list stands for Node's defaults. */
const exceeds = (names: readonly string[], allowed: readonly string[]): boolean =>
  allowed.length > 0 && (names.length === 0 || names.some((name) => !allowed.includes(name)));
