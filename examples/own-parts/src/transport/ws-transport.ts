import { createServer } from 'node:http';
import { connect, type LookupFunction, Socket } from 'node:net';
import { type ConnectionOptions, connect as connectTls } from 'node:tls';
import type { PeerAddress, TlsOptions, Transport, TransportContext } from '@raft/core';
import {
  type Carrier,
  clientOptions,
  Entrance,
  guardPeer,
  MessageTransport,
  resolveOptions,
  type TransportOptions,
  type TransportSettings,
} from '@raft/wire/transport';
import { WebSocket, WebSocketServer } from 'ws';
import { headerBytes, seal, WsConnection } from './ws-connection.js';

/** A transport over WebSockets. `MessageTransport` adds the handshake, the secret, queues, reconnects and compression. */
export function wsTransport(options: TransportOptions = {}): Transport {
  const settings = resolveOptions('WebSocket', options);
  return new MessageTransport(settings, (context) => wsCarrier(settings, context));
}

function wsCarrier(settings: TransportSettings, context: TransportContext): Carrier {
  const { tls, maxMessageBytes, connectionTimeoutMs } = settings;
  const limits = { maxPayload: headerBytes + maxMessageBytes, perMessageDeflate: false };
  const dialled = new Set<Socket>();
  // It never listens. The entrance does, with TLS and with limits for connections that have not identified themselves.
  const http = createServer((_, response) => response.writeHead(426, { connection: 'close' }).end());
  http.on('clientError', (error, socket) => {
    context.logger.warn({}, `a connection was rejected: ${error.message}`);
    socket.destroy();
  });
  const entrance = new Entrance(settings, context, (socket) => http.emit('connection', socket), {
    maxStrangerBytes: 65_536,
    admitTimeoutMs: connectionTimeoutMs,
  });
  return {
    headerBytes,
    seal,
    // The entrance accepts the connections that `key` encrypts.
    encryptsWithKey: true,
    dial(peer, events, lookup, key) {
      const socket = openSocket(peer, tls, lookup, key);
      dialled.add(socket.once('close', () => dialled.delete(socket)));
      // The socket decides where the request goes, so the name is never resolved.
      const ws = new WebSocket('ws://peer.invalid', { ...limits, createConnection: () => socket });
      ws.on('open', () => events.onOpen());
      const connection = new WsConnection(ws, socket, tls);
      connection.events = events;
      return connection;
    },
    listen(accept) {
      new WebSocketServer({ ...limits, server: http }).on('connection', (ws, { socket }) => {
        const connection = new WsConnection(ws, socket, tls, entrance);
        connection.events = accept(connection);
      });
      return entrance.listen();
    },
    async close() {
      const closing = [...dialled].map((socket) => new Promise((resolve) => socket.once('close', resolve)));
      await Promise.all([entrance.close(), ...closing]);
    },
  };
}

/** `dial` must not throw, so even an invalid address becomes an event of the socket. */
function openSocket(
  peer: PeerAddress,
  tls: TlsOptions | undefined,
  lookup?: LookupFunction,
  key?: ConnectionOptions,
): Socket {
  const target = { host: peer.address, port: peer.port, lookup };
  try {
    if (key !== undefined) return connectTls({ ...target, ...key });
    if (tls === undefined) return connect(target);
    const socket = connectTls({ ...target, ...clientOptions(tls, peer.id) });
    // Closes the socket if the peer's certificate is revoked, now or later.
    return socket.once('secureConnect', () => guardPeer(socket, tls));
  } catch (cause) {
    const socket = new Socket();
    setImmediate(() => socket.destroy(new Error(`cannot dial ${peer.id}: ${cause}`, { cause })));
    return socket;
  }
}
