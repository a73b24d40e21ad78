import type { ServerHttp2Stream } from 'node:http2';
import type { LookupFunction, Socket } from 'node:net';
import type { ConnectionOptions } from 'node:tls';
import { Server, ServerCredentials, type ServerDuplexStream, type ServerOptions } from '@grpc/grpc-js';
import type { PeerAddress, TransportContext } from '@raft/core';
import {
  type Carrier,
  type Connection,
  type ConnectionEvents,
  type DialEvents,
  Entrance,
  type TransportSettings,
  vouchesFor,
} from '@raft/wire/transport';
import { acceptStream, isPlainConnect } from './accept-stream.js';
import { type DialledStream, dialStream, failedStream } from './client.js';
import { elementOverheadBytes, headerBytes, sealFrame } from './frame.js';
import { addHealthService } from './health.js';
import { addReflection } from './reflection.js';
import { type StreamHandler, withHttp2Access } from './server-internals.js';
import { raftTransport } from './service.js';
import { framesOver, StreamConnection, type StreamContext } from './stream-connection.js';
import type { UnaryCalls } from './unary-calls.js';
import { windowBytes } from './windows.js';

type Accept = (connection: Connection) => ConnectionEvents;

/** Bytes allowed before a client identifies itself: enough for a small unary call. */
const maxStrangerBytes = 256 * 1024;
/** Streams of one connection. Peers open one; clients that share a connection may have more calls under way. */
const maxStreams = 32;
/** How long peers may take to finish their streams when this node stops. */
const graceMs = 500;

/** Carries frames over gRPC. Each logical connection is one stream on its own HTTP/2 connection. */
export class GrpcCarrier implements Carrier {
  readonly headerBytes = headerBytes;
  readonly seal = sealFrame;
  readonly encryptsWithKey = true;
  private readonly server: Server;
  /** Inbound sockets by `address:port` of the other side, as the library names it. */
  private readonly sockets = new Map<string, Socket>();
  /** Dialled streams that have not ended. */
  private readonly dialled = new Set<Promise<void>>();
  private entrance: Entrance | undefined;
  private isClosing = false;
  private endHealthService = (): void => {};

  constructor(
    private readonly settings: TransportSettings,
    private readonly context: TransportContext,
    private readonly unaryCalls: UnaryCalls,
    private readonly reflection: boolean,
  ) {
    this.server = new Server(serverOptions(settings));
  }

  dial(peer: PeerAddress, events: DialEvents, lookup?: LookupFunction, key?: ConnectionOptions): Connection {
    const { connection, ended } = this.open(peer, events, lookup, key);
    this.dialled.add(ended);
    void ended.then(() => this.dialled.delete(ended));
    return connection;
  }

  /** An invalid address, or a certificate that OpenSSL rejects, is reported like an unreachable peer. */
  private open(peer: PeerAddress, events: DialEvents, lookup?: LookupFunction, key?: ConnectionOptions): DialledStream {
    try {
      return dialStream(peer, this.settings, events, lookup, key);
    } catch (error) {
      return failedStream(peer, error as Error, events);
    }
  }

  async listen(accept: Accept): Promise<number> {
    const { server, settings, context } = this;
    const connect = (call: ServerDuplexStream<Buffer, Buffer>) => this.onCall(call, accept);
    const unary = this.unaryCalls.handlers(context, (call) => this.callerOf(call.getPeer()));
    server.addService(raftTransport, { connect, ...unary });
    this.endHealthService = addHealthService(server);
    if (this.reflection) await addReflection(server);
    const takeStream: StreamHandler = (stream, headers) => {
      const isTaken = isPlainConnect(headers);
      if (isTaken) this.onStream(stream, accept);
      return isTaken;
    };
    // Accept sockets and terminate TLS here, to support certificate rotation and limit unidentified connections.
    const injector = withHttp2Access(server, takeStream, () =>
      server.createConnectionInjector(ServerCredentials.createInsecure()),
    );
    const onSocket = (socket: Socket) => {
      // A connection whose TLS handshake ends after the GOAWAY could keep the stop waiting forever.
      if (this.isClosing) return void socket.destroy();
      this.remember(socket);
      injector.injectConnection(socket);
    };
    this.entrance = new Entrance(settings, context, onSocket, { alpnProtocols: ['h2'], maxStrangerBytes });
    return this.entrance.listen();
  }

  async close(): Promise<void> {
    this.isClosing = true;
    this.unaryCalls.close();
    this.endHealthService();
    const force = setTimeout(() => {
      this.server.forceShutdown();
      for (const socket of this.sockets.values()) socket.destroy();
    }, graceMs);
    const closed = [...this.sockets.values()].map((socket) => new Promise((resolve) => socket.once('close', resolve)));
    // Sends GOAWAY. Its callback does not wait for the streams to end, so wait for the sockets.
    this.server.tryShutdown(() => {});
    await Promise.all([this.entrance?.close(Promise.all(closed)), ...this.dialled]);
    clearTimeout(force);
  }

  private remember(socket: Socket): void {
    const remote = `${socket.remoteAddress}:${socket.remotePort}`;
    this.sockets.set(remote, socket);
    socket.once('close', () => {
      // A new socket may already use the same remote port.
      if (this.sockets.get(remote) === socket) this.sockets.delete(remote);
    });
    // HTTP/2 reports the error on the streams.
    socket.on('error', () => {});
  }

  private onStream(stream: ServerHttp2Stream, accept: Accept): void {
    const socket = stream.session?.socket;
    const context = this.contextOf(`${socket?.remoteAddress}:${socket?.remotePort}`);
    const connection = acceptStream(stream, this.settings.maxMessageBytes + elementOverheadBytes, context);
    connection.report(accept(connection));
  }

  /** A call of `Connect` that needs grpc-js. */
  private onCall(call: ServerDuplexStream<Buffer, Buffer>, accept: Accept): void {
    const connection = new StreamConnection(framesOver(call), this.contextOf(call.getPeer()));
    connection.report(accept(connection));
    // The dialler ended the stream, or the connection is gone.
    call.on('end', () => connection.onClosed());
    call.on('cancelled', () => connection.onClosed());
  }

  private contextOf(remote: string): StreamContext {
    const socket = this.sockets.get(remote);
    const remoteAddress = socket?.remoteAddress ?? '';
    return { ...this.callerOf(remote), remoteAddress, remote, destroy: () => socket?.destroy() };
  }

  private callerOf(remote: string) {
    const socket = this.sockets.get(remote);
    return {
      vouchesFor: (nodeId: string) => socket !== undefined && vouchesFor(socket, nodeId, this.settings.tls),
      admit: () => {
        if (socket !== undefined) this.entrance?.admit(socket);
      },
    };
  }
}

function serverOptions(settings: TransportSettings): ServerOptions {
  const { maxMessageBytes, connectionTimeoutMs, keepAlive, keepAliveIntervalMs, keepAliveTimeoutMs } = settings;
  return {
    'grpc.enable_channelz': 0,
    'grpc.max_concurrent_streams': maxStreams,
    'grpc.max_receive_message_length': maxMessageBytes + elementOverheadBytes,
    'grpc-node.flow_control_window': windowBytes,
    // A connection without a stream is of no use to a peer.
    'grpc.max_connection_idle_ms': connectionTimeoutMs,
    // After corrupt HTTP/2 frames, Node stops reading the connection and misses its end. Only a ping timeout detects
    // that.
    ...(keepAlive && {
      'grpc.keepalive_time_ms': keepAliveIntervalMs,
      'grpc.keepalive_timeout_ms': keepAliveTimeoutMs,
    }),
  };
}
