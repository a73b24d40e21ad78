import {
  constants,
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
/** A client may have cancelled this many streams that are not closed yet. With more, it loses its connection. */
const leastClosingStreams = 2_000;

/** Serves HTTP/2 on a socket, behind a `FrameFilter`. */
export function startSession(
  socket: Socket,
  maxStreams: number,
  onStream: (stream: ServerHttp2Stream, headers: IncomingHttpHeaders) => void,
): ServerHttp2Session {
  const maxConcurrentStreams = Math.min(2 ** 31 - 1, maxStreams + Math.max(maxStreams, leastClosingStreams));
  const open = new Map<number, ServerHttp2Stream>();
  /** The streams that were cancelled before Node reported them. */
  const cancelled = new Set<number>();
  let lastId = 0;
  const filter = new FrameFilter(socket, maxStreams, (id) => {
    if (id > lastId && cancelled.size < maxConcurrentStreams) cancelled.add(id);
    open.get(id)?.close(constants.NGHTTP2_CANCEL);
  });
  // The budget bounds what a session holds, so Node's own limit, in megabytes, must not come first.
  const session = performServerHandshake(filter, {
    maxSessionMemory: 1_024,
    settings: { initialWindowSize: streamWindowBytes, maxConcurrentStreams },
  });
  // After an error of the session or of a stream, `close` follows.
  session.on('error', () => {});
  session.setLocalWindowSize(windowBytes);
  session.on('stream', (stream, headers) => {
    const id = stream.id!;
    lastId = id;
    open.set(id, stream);
    stream.on('error', () => {}).on('close', () => open.delete(id));
    if (cancelled.delete(id)) stream.close(constants.NGHTTP2_CANCEL);
    else onStream(stream, headers);
  });
  return session;
}
