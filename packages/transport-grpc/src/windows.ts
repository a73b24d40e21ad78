import type { EventEmitter } from 'node:events';
import type { ServerHttp2Session, ServerOptions } from 'node:http2';
import type { Server } from '@grpc/grpc-js';

/**
 * The flow-control window. With HTTP/2's default of 64 KiB, a snapshot between regions would be very slow, and every
 * large batch of entries would wait for a round trip.
 */
export const windowBytes = 4 * 1024 * 1024;
/** Larger frames mean fewer events for the same bytes. */
const maxFrameSize = 1024 * 1024;

interface Internals {
  readonly commonServerOptions?: ServerOptions;
  /** The HTTP/2 servers are the keys. */
  readonly http2Servers?: ReadonlyMap<EventEmitter, unknown>;
}

/**
 * Sets the window on a server's connections. grpc-js has this option only for clients; the proposed server option is
 * set as well. Until it exists, this uses the server's internals. If they change, it does nothing, which only costs
 * speed.
 * @param listen makes the server create its HTTP/2 server
 */
export function withWindows<T>(server: Server, listen: () => T): T {
  const internals = server as unknown as Internals;
  const options = internals.commonServerOptions;
  if (options !== undefined) options.settings = { ...options.settings, initialWindowSize: windowBytes, maxFrameSize };
  const result = listen();
  for (const http2Server of internals.http2Servers?.keys() ?? []) {
    http2Server.on('session', (session: ServerHttp2Session) => session.setLocalWindowSize(windowBytes));
  }
  return result;
}
