import { isLoopbackHost } from '@raft/base/helpers';
import type { TlsOptions, Transport } from '@raft/core';
import { ownEntry } from '../../derived.js';
import { valueAt } from '../../path.js';
import type { ResolvedConfig } from '../../schema/config.js';
import { isWildcard } from '../../values/address.js';
import { compressionNames, transportNames, type transportOptions } from '../transport.js';

type Settings = Partial<ReturnType<typeof transportOptions>> & { readonly tls?: TlsOptions };

/** The options of a transport that is built on `MessageTransport`. Those of others are unknown. */
export function settingsOf(transport: Transport): Settings {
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
    ...(!mayBeDefault(config) && { bind_addr: settings.host }),
    'security.allow_unauthenticated': settings.allowUnauthenticated,
    bind_port: settings.port,
    advertise_addr: settings.advertiseAddress ?? settings.host,
    advertise_port: settings.advertisePort ?? settings.port,
  };
}

/** Either wildcard can be the default of `bind_addr`, and so can the node's own address on loopback. */
function mayBeDefault(config: ResolvedConfig): boolean {
  const { bind_addr, advertise_addr = ownEntry(config)?.address } = config;
  return isWildcard(bind_addr) || (isLoopbackHost(bind_addr) && bind_addr === advertise_addr);
}
