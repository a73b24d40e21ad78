import type { IncomingHttpHeaders, OutgoingHttpHeaders, ServerHttp2Stream } from 'node:http2';
import { status } from '@grpc/grpc-js';
import { grpcContentType } from '@raft/wire/grpc';
import { MessageStream } from './message-stream.js';
import { raftTransport } from './service.js';
import { StreamConnection, type StreamContext } from './stream-connection.js';

/** Whether a call is of `Connect` and needs nothing from grpc-js, such as decompression or a deadline. */
export function isPlainConnect(headers: IncomingHttpHeaders): boolean {
  return (
    headers[':path'] === raftTransport.connect.path &&
    headers['content-type']?.startsWith(grpcContentType) === true &&
    (headers['grpc-encoding'] ?? 'identity') === 'identity' &&
    headers['grpc-timeout'] === undefined
  );
}

/** Responds to such a call. */
export function acceptStream(stream: ServerHttp2Stream, maxBytes: number, context: StreamContext): StreamConnection {
  let trailers: OutgoingHttpHeaders = { 'grpc-status': status.OK };
  const messages = new MessageStream(stream, maxBytes, (error) => {
    trailers = { 'grpc-status': status.INVALID_ARGUMENT, 'grpc-message': encodeURI(error.message) };
    connection.end();
    connection.onClosed(error);
  });
  const connection = new StreamConnection(messages, context);
  // An error is followed by `close`.
  stream.on('error', () => {});
  stream.on('end', () => connection.onClosed());
  stream.on('close', () => connection.onClosed());
  stream.on('wantTrailers', () => stream.sendTrailers(trailers));
  if (!stream.closed) stream.respond({ ':status': 200, 'content-type': grpcContentType }, { waitForTrailers: true });
  return connection;
}
