import {
  type IncomingHttpHeaders,
  performServerHandshake,
  type ServerHttp2Session,
  type ServerHttp2Stream,
} from 'node:http2';
import type { Socket } from 'node:net';
import { FrameFilter } from './frame-filter.js';

const windowBytes = 4 * 1024 * 1024;
/** A stream's window bounds what its client can make the server buffer while the stream is not read. */
const streamWindowBytes = 256 * 1024;
/** A client may have cancelled this many streams that are not closed yet. */
const leastClosingStreams = 2_000;
/**
 * Node closes a connection whose client resets many streams, as Go's client does for every finished watch and single renewal.
 * That rule guards against work that outlives its stream, which here counts against the byte budget until it ends.
 */
const anyResets = { streamResetBurst: 2 ** 31 - 1, streamResetRate: 2 ** 31 - 1 };

/** Serves HTTP/2 on a socket, behind a `FrameFilter`. */
export function startSession(
  socket: Socket,
  maxStreams: number,
  onStream: (stream: ServerHttp2Stream, headers: IncomingHttpHeaders) => void,
): ServerHttp2Session {
  const maxConcurrentStreams = Math.min(2 ** 31 - 1, maxStreams + Math.max(maxStreams, leastClosingStreams));
  // The budget bounds what a session holds, so Node's own limit, in megabytes, must not come first.
  const session = performServerHandshake(new FrameFilter(socket, maxStreams), {
    ...anyResets,
    maxSessionMemory: 1_024,
    settings: { initialWindowSize: streamWindowBytes, maxConcurrentStreams },
  });
  // After an error of the session or of a stream, `close` follows.
  session.on('error', () => {});
  session.setLocalWindowSize(windowBytes);
  session.on('stream', (stream, headers) => {
    stream.on('error', () => {});
    onStream(stream, headers);
  });
  return session;
}
