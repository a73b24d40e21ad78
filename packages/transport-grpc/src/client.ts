import { type ClientHttp2Stream, connect as connectHttp2, type IncomingHttpHeaders } from 'node:http2';
import { connect, type LookupFunction, type Socket } from 'node:net';
import { unescape as unescapeMessage } from 'node:querystring';
import { Duplex } from 'node:stream';
import { type ConnectionOptions, connect as connectTls } from 'node:tls';
import { hostAndPort } from '@raft/base/helpers';
import type { PeerAddress, TlsOptions } from '@raft/core';
import { grpcContentType } from '@raft/wire/grpc';
import { clientOptions, type DialEvents, guardPeer, type TransportSettings } from '@raft/wire/transport';
import { MessageStream } from './message-stream.js';
import { raftTransport } from './service.js';
import { framesOver, StreamConnection } from './stream-connection.js';
import { streamSettings, windowBytes } from './windows.js';

export interface DialledStream {
  readonly connection: StreamConnection;
  /** Resolves once the stream has ended and its socket is closed. */
  readonly ended: Promise<void>;
}

/** The TLS server name. Certificates are checked against node ids, not host names. */
const serverName = 'raft';

/**
 * Calls `Connect` on a connection of its own, so that heartbeats never wait behind snapshots. After a loss, `@raft/wire` decides
 * when to dial again.
 */
export function dialStream(
  peer: PeerAddress,
  settings: TransportSettings,
  events: DialEvents,
  lookup?: LookupFunction,
  key?: ConnectionOptions,
): DialledStream {
  const { tls, maxMessageBytes } = settings;
  const remote = hostAndPort(peer.address, peer.port);
  const origin = new URL(
    (tls ?? key) === undefined ? `http://${remote.replace(/%.*]/, ']')}` : `https://${serverName}`,
  );
  const socket = openSocket(peer, tls, lookup, key);
  let cause: Error | undefined;
  const onError = (error: Error): void => {
    cause ??= error;
  };
  socket.on('error', onError);
  const session = connectHttp2(origin, {
    createConnection: () => socket,
    settings: { ...streamSettings, enablePush: false },
  });
  session.on('error', onError);
  session.once('connect', () => {
    if (!session.destroyed) session.setLocalWindowSize(windowBytes);
  });
  const stream = session.request({
    ':method': 'POST',
    ':path': raftTransport.connect.path,
    'content-type': grpcContentType,
    te: 'trailers',
  });
  const destroy = (): void => {
    session.destroy();
    socket.destroy();
  };
  const messages = new MessageStream(stream, maxMessageBytes, (error) => {
    onError(error);
    destroy();
  });
  // The certificate is checked before anything is sent.
  const caller = { vouchesFor: () => true, admit: () => {} };
  const connection = new StreamConnection(messages, { remoteAddress: peer.address, remote, ...caller, destroy });
  connection.report(events);
  watchStatus(stream, onError, destroy);
  const ended = new Promise<void>((resolve) => {
    socket.once('close', () => {
      session.destroy();
      connection.onClosed(cause);
      resolve();
    });
  });
  // Writes are buffered in the stream until the socket connects.
  process.nextTick(() => events.onOpen());
  return { connection, ended };
}

/** A stream for a connection that could not be created. */
export function failedStream(peer: PeerAddress, cause: Error, events: DialEvents): DialledStream {
  const discarding = new Duplex({ read: () => {}, write: (_chunk, _encoding, done) => done() });
  const connection = new StreamConnection(framesOver(discarding), {
    remoteAddress: peer.address,
    remote: hostAndPort(peer.address, peer.port),
    vouchesFor: () => false,
    admit: () => {},
    destroy: () => {},
  });
  connection.report(events);
  process.nextTick(() => connection.onClosed(cause));
  return { connection, ended: Promise.resolve() };
}

function openSocket(
  { id, address: host, port }: PeerAddress,
  tls: TlsOptions | undefined,
  lookup?: LookupFunction,
  key?: ConnectionOptions,
): Socket {
  // Node would throw as well, and leave a handle open.
  if (port < 1 || port > 65_535) throw new RangeError(`there is no port ${port}`);
  const target = { host, port, lookup, servername: serverName, ALPNProtocols: ['h2'] };
  if (key !== undefined) return connectTls({ ...target, ...key });
  if (tls === undefined) return connect({ host, port, lookup });
  const socket = connectTls({ ...target, ...clientOptions(tls, id) });
  // HTTP/2 takes the socket over in this same event, and Node aborts the process if it is destroyed by then.
  return socket.once('secureConnect', () => process.nextTick(guardPeer, socket, tls));
}

/** Calls `onEnd` when the call is over, after `onError` unless the peer has ended it with the status OK. */
function watchStatus(stream: ClientHttp2Stream, onError: (error: Error) => void, onEnd: () => void): void {
  let hasStatus = false;
  const onHeaders = ({ 'grpc-status': code, 'grpc-message': message = '' }: IncomingHttpHeaders): void => {
    hasStatus ||= code !== undefined;
    if (code !== undefined && code !== '0') onError(new Error(`gRPC status ${code}: ${unescapeMessage(`${message}`)}`));
  };
  const end = (): void => {
    if (!hasStatus) onError(Object.assign(new Error('the connection was closed'), { code: 'ECONNRESET' }));
    onEnd();
  };
  stream.on('response', (headers) => {
    onHeaders(headers);
    if (headers[':status'] === 200 && headers['content-type']?.startsWith(grpcContentType) === true) return;
    onError(new Error(`the response is not gRPC (HTTP status ${headers[':status']}): check the port, and any proxy`));
    onEnd();
  });
  stream.on('trailers', onHeaders);
  stream.on('error', onError);
  stream.on('end', end);
  stream.on('close', end);
}
