import {
  type AdjustableTransport,
  MessageTransport,
  resolveOptions,
  type TransportOptions,
} from '@raft/wire/transport';
import { TcpCarrier } from './tcp-carrier.js';

/** See `TransportOptions` for each of them. */
export type TcpTransportOptions = TransportOptions;

/**
 * Carries messages over TCP: a connection of its own for each peer and lane, dialled by the node that has something to
 * say. `docs/internals/protocol.md` of `@raft/wire` describes the bytes.
 *
 * Throws `RAFT_INVALID_CONFIG` when an option is out of range.
 */
export function tcpTransport(options: TcpTransportOptions = {}): AdjustableTransport {
  const settings = resolveOptions('TCP', options);
  return new MessageTransport(settings, (context) => new TcpCarrier(settings, context));
}
