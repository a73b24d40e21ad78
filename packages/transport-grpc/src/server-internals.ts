import type { EventEmitter } from 'node:events';
import type { IncomingHttpHeaders, ServerHttp2Session, ServerHttp2Stream, ServerOptions } from 'node:http2';
import type { Server } from '@grpc/grpc-js';
import { streamSettings, windowBytes } from './windows.js';

/** Private members of a grpc-js server. package.json pins the library; if they change, only speed is lost. */
interface Internals {
  readonly commonServerOptions?: ServerOptions;
  /** The HTTP/2 servers are the keys. */
  readonly http2Servers?: ReadonlyMap<EventEmitter, unknown>;
  /** Counts a stream, so that its connection is not closed as idle. */
  onStreamOpened?(stream: ServerHttp2Stream): void;
}

/** Returns false to leave the stream to grpc-js. */
export type StreamHandler = (stream: ServerHttp2Stream, headers: IncomingHttpHeaders) => boolean;

/**
 * Sets the flow-control window, for which grpc-js has an option only in clients, and offers each stream to `handler` first.
 * @param listen makes the server create its HTTP/2 server
 */
export function withHttp2Access<T>(server: Server, handler: StreamHandler, listen: () => T): T {
  const internals = server as object as Internals;
  const options = internals.commonServerOptions;
  if (options !== undefined) options.settings = { ...options.settings, ...streamSettings };
  const result = listen();
  const countStream = internals.onStreamOpened?.bind(server);
  for (const http2Server of internals.http2Servers?.keys() ?? []) {
    http2Server.on('session', (session: ServerHttp2Session) => session.setLocalWindowSize(windowBytes));
    if (countStream === undefined) continue;
    const listeners = http2Server.listeners('stream');
    http2Server.removeAllListeners('stream').on('stream', (stream: ServerHttp2Stream, headers: IncomingHttpHeaders) => {
      if (handler(stream, headers)) countStream(stream);
      else for (const listener of listeners) listener(stream, headers);
    });
  }
  return result;
}
