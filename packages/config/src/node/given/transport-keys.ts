import type { TlsOptions, Transport } from '@raft/core';
import { valueAt } from '../../path.js';
import type { ResolvedConfig } from '../../schema/config.js';
import { isWildcard } from '../../values/address.js';
import { compressionNames, transportNames, type transportOptions } from '../transport.js';

type Settings = Partial<ReturnType<typeof transportOptions>> & { readonly tls?: TlsOptions };

/** The options of a transport that is built on `MessageTransport`, of any release. Those of others are unknown. */
function settingsOf(transport: Transport): Settings {
  return 'changeCircuitBreaker' in transport ? Object(Reflect.get(transport, 'settings')) : {};
}

/** The keys for the configured transport, each with the value that `transport` has in its place, if that is known. */
export function transportValues(transport: Transport, config: ResolvedConfig): Record<string, unknown> {
  const settings = settingsOf(transport);
  const valuesOf = (names: Readonly<Record<string, string>>, options: unknown) =>
    Object.entries(names).map(([key, option]) => [`transport.${key}`, valueAt(Object(options), [option])]);
  return {
    'transport.type': undefined,
    ...Object.fromEntries([...valuesOf(transportNames, settings), ...valuesOf(compressionNames, settings.compression)]),
    // The node itself keeps its messages below this size, which is all that a transport without a limit needs.
    'transport.max_message_size': transport.maxMessageBytes ?? config.transport.max_message_size,
    // Either wildcard can be the default.
    ...(!isWildcard(config.bind_addr) && { bind_addr: settings.host }),
    bind_port: settings.port,
    advertise_addr: settings.advertiseAddress ?? settings.host,
    advertise_port: settings.advertisePort ?? settings.port,
  };
}

/** The keys that protect the configured transport, each with whether `transport` has that kind of protection itself. */
export function transportProtections(transport: Transport, { security }: ResolvedConfig): Record<string, boolean> {
  const { tls, clusterSecret } = settingsOf(transport);
  const verifies = tls !== undefined && tls.skipVerify !== true;
  const isMutual = tls !== undefined && tls.mutual !== false;
  const secret = { 'security.cluster_secret': clusterSecret !== undefined || (isMutual && verifies) };
  if (!(security.enable_tls || security.enable_mtls)) return secret;
  const hasTls = verifies || (tls !== undefined && security.skip_verify);
  return {
    ...secret,
    'security.enable_tls': hasTls,
    'security.enable_mtls': hasTls && isMutual,
    'security.peer_names': tls?.peerNames !== undefined,
    'security.min_tls_version': tls?.minVersion === security.min_tls_version,
    'security.cipher_suites': tls?.ciphers !== undefined,
    'security.crl_file': Object(tls?.credentials).hasRevocationList === true,
  };
}
