import { createServer, type Server, type Socket } from 'node:net';
import {
  createServer as createTlsServer,
  type TlsOptions as ServerTlsOptions,
  type TLSSocket,
  type Server as TlsServer,
} from 'node:tls';
import { hostAndPort } from '@raft/base/helpers';
import { RaftError, type Timer, type TransportContext } from '@raft/core';
import { isKeyed, keyedServerOptions, keysOf } from './keys.js';
import { LogThrottle } from './log-throttle.js';
import { OpenSockets } from './open-sockets.js';
import type { TransportSettings } from './options.js';
import { detectTls } from './plain-fallback.js';
import { acceptorContextOptions, guardPeer, onCredentialsChange, serverOptions } from './tls.js';

export interface EntranceOptions {
  /** ALPN protocols to offer over TLS. Default: none. */
  readonly alpnProtocols?: string[];
  /**
   * Bytes that an unidentified connection may send in about ten seconds, for carriers that cannot count them. Checked
   * ten times a second. Default: unlimited.
   */
  readonly maxStrangerBytes?: number;
  /**
   * Closes a connection that is still unidentified after this time; pass `settings.connectionTimeoutMs`. A carrier needs
   * it if it reads from a socket before it calls `accept`, as for an HTTP upgrade. Default: no limit.
   */
  readonly admitTimeoutMs?: number;
}

/** How often unidentified connections are checked. */
const checkIntervalMs = 100;
/** The byte allowance refills over this many checks, so an occasional health check can keep its connection. */
const checksPerRefill = 100;

/**
 * Listens for connections, and decrypts them with the certificate or the cluster secret. With a secret, the dialler must send
 * first. Unidentified connections have their own limit, so they cannot lock peers out: the oldest is closed to make room.
 */
export class Entrance {
  /** The raw sockets of unidentified connections, by remote address. */
  private readonly unidentified = new Map<string, Socket>();
  private readonly forgivenBytes = new WeakMap<Socket, number>();
  private readonly sockets = new OpenSockets();
  private readonly server: Server;
  private readonly stopListening: () => void;
  private readonly throttle: LogThrottle;
  private crowded = false;
  private watch: Timer | undefined;

  /**
   * @param onSocket called for every connection from which bytes may be read
   *
   * Throws `RAFT_INVALID_CONFIG` when the credentials or `admitTimeoutMs` cannot be used.
   */
  constructor(
    private readonly settings: TransportSettings,
    private readonly context: TransportContext,
    onSocket: (socket: Socket) => void,
    private readonly options: EntranceOptions = {},
  ) {
    const admitTimeoutMs = options.admitTimeoutMs ?? Infinity;
    if (typeof admitTimeoutMs !== 'number' || !(admitTimeoutMs > 0)) {
      throw new RaftError('RAFT_INVALID_CONFIG', 'admitTimeoutMs must be a number above 0. For no limit, leave it out');
    }
    this.throttle = new LogThrottle(context.clock, context.logger);
    const { tls, connectionTimeoutMs } = settings;
    // Small frames must not wait for the acknowledgement of earlier ones.
    const noDelay = true;
    const { alpnProtocols } = options;
    const alpn = alpnProtocols === undefined ? {} : { ALPNProtocols: alpnProtocols };
    if (tls === undefined) {
      const accept = isKeyed(settings) ? this.keyedOrPlain(alpn, onSocket) : onSocket;
      this.server = createServer({ noDelay });
      this.server.on('connection', (socket) => {
        this.onUnidentified(socket);
        accept(socket);
      });
      this.stopListening = () => {};
      return;
    }
    const server = createTlsServer({ noDelay, ...alpn, ...serverOptions(tls, connectionTimeoutMs) });
    server.on('secureConnection', (socket) => {
      if (!guardPeer(socket, tls)) return;
      // A certificate signed by the CA identifies the connection as part of the cluster.
      if (socket.authorized) this.admit(socket);
      onSocket(socket);
    });
    server.on('connection', (socket) => this.onUnidentified(socket));
    server.on('tlsClientError', (error, socket) => this.onRefused(error, socket));
    this.server = server;
    this.stopListening = onCredentialsChange(tls, () => this.reload(server));
  }

  /** Returns the port. On failure, rejects with `RAFT_TRANSPORT_UNAVAILABLE` and leaves nothing open. */
  listen(): Promise<number> {
    const { host, port } = this.settings;
    const { server } = this;
    return new Promise((resolve, reject) => {
      const onError = (cause: Error) => {
        this.stopListening();
        reject(cannotListen(host, port, cause));
      };
      server.once('error', onError);
      server.listen({ host, port }, () => {
        server.off('error', onError);
        server.on('error', (error) => this.log('error', `accepting connections: ${error.message}`));
        resolve((server.address() as { port: number }).port);
      });
    });
  }

  /** Marks the socket as identified. */
  admit(socket: Socket): void {
    this.unidentified.delete(remoteOf(socket));
  }

  /** Stops accepting and resolves once every connection is closed. Unidentified ones are closed after `grace`. */
  async close(grace?: Promise<unknown>): Promise<void> {
    this.stopListening();
    this.watch?.cancel();
    const stopped = new Promise<void>((resolve) => this.server.close(() => resolve()));
    if (grace !== undefined) await grace;
    for (const socket of this.unidentified.values()) socket.destroySoon();
    await Promise.all([stopped, this.sockets.closed()]);
  }

  /** The handshake of a plain connection decides whether it may stay. */
  private keyedOrPlain(alpn: ServerTlsOptions, onSocket: (socket: Socket) => void): (socket: Socket) => void {
    const { connectionTimeoutMs } = this.settings;
    const options = { ...alpn, ...keyedServerOptions(keysOf(this.settings)), handshakeTimeout: connectionTimeoutMs };
    const keyed = createTlsServer(options, (socket) => {
      this.admit(socket);
      onSocket(socket);
    });
    // A peer tries each of its secrets. If none fits, its plain handshake follows, whose rejection is logged with the cause.
    keyed.on('tlsClientError', (_error, socket) => socket.destroy());
    return (socket) => {
      const silence = this.context.clock.setTimer(() => socket.destroy(), connectionTimeoutMs);
      socket.on('error', () => {}).once('close', () => silence.cancel());
      detectTls(socket, (isTls) => {
        silence.cancel();
        if (isTls) keyed.emit('connection', socket);
        else onSocket(socket);
      });
    };
  }

  private onUnidentified(socket: Socket): void {
    this.sockets.add(socket);
    this.makeRoom();
    const remote = remoteOf(socket);
    this.unidentified.set(remote, socket);
    if (this.options.maxStrangerBytes !== undefined) this.checkUnidentified(this.options.maxStrangerBytes);
    const { admitTimeoutMs } = this.options;
    const expire = (): void => {
      if (this.unidentified.get(remote) === socket) socket.destroy();
    };
    const deadline = admitTimeoutMs ? this.context.clock.setTimer(expire, admitTimeoutMs) : undefined;
    socket.once('close', () => {
      deadline?.cancel();
      if (this.unidentified.get(remote) === socket) this.unidentified.delete(remote);
    });
  }

  private checkUnidentified(maxBytes: number): void {
    this.watch ??= this.context.clock.setTimer(() => {
      this.watch = undefined;
      for (const [remote, socket] of this.unidentified) {
        const forgivenBytes = this.forgivenBytes.get(socket) ?? 0;
        const bytes = socket.bytesRead - forgivenBytes;
        if (bytes <= maxBytes) {
          this.forgivenBytes.set(socket, forgivenBytes + Math.min(bytes, maxBytes / checksPerRefill));
          continue;
        }
        this.log('warn', `a connection was rejected: it sent ${Math.round(bytes)} bytes without a handshake`, remote);
        socket.destroy();
      }
      if (this.unidentified.size > 0) this.checkUnidentified(maxBytes);
    }, checkIntervalMs);
  }

  private makeRoom(): void {
    const limit = this.settings.maxConnections;
    const isCrowded = this.unidentified.size >= limit;
    if (isCrowded && !this.crowded) this.log('warn', `more than ${limit} connections have not completed a handshake`);
    this.crowded = isCrowded;
    if (!isCrowded) return;
    const [oldest] = this.unidentified;
    if (oldest === undefined) return;
    this.unidentified.delete(oldest[0]);
    oldest[1].destroy();
  }

  /** Node closes a connection that fails TLS, but not one that stays silent. */
  private onRefused(error: NodeJS.ErrnoException & { readonly reason?: string }, socket: TLSSocket): void {
    const reason = socket.authorizationError ?? error.reason ?? error.message;
    // Only the TCP socket below counts the bytes of a handshake. Node has no public name for it.
    const raw = (socket as { readonly _parent?: Socket | null })._parent;
    // The health check of a load balancer connects, and closes or resets the connection without sending anything.
    const isProbe = error.code === 'ECONNRESET' && raw?.bytesRead === 0;
    const message = `a connection was rejected: TLS: ${String(reason)}`;
    const from = raw ?? socket;
    if (!isProbe) this.throttle.log('warn', `${from.remoteAddress} ${message}`, { remote: remoteOf(from) }, message);
    socket.destroy();
  }

  private reload(server: TlsServer): void {
    const { tls } = this.settings;
    if (tls === undefined) return;
    try {
      server.setSecureContext(acceptorContextOptions(tls));
      this.log('info', 'new connections are accepted with the new certificate');
    } catch (error) {
      this.log('error', `the old certificate stays in use: ${(error as Error).message}`);
    }
  }

  private log(level: 'info' | 'warn' | 'error', message: string, remote?: string): void {
    this.context.logger[level](remote === undefined ? {} : { remote }, message);
  }
}

export function remoteOf(socket: Socket): string {
  return hostAndPort(socket.remoteAddress ?? '', socket.remotePort ?? 0);
}

function cannotListen(host: string, port: number, cause: NodeJS.ErrnoException): RaftError {
  const advice = cause.code === 'EADDRINUSE' ? 'another process listens there; stop it or choose another port' : '';
  const what = `cannot listen on ${hostAndPort(host, port)}: ${advice === '' ? cause.message : advice}`;
  return new RaftError('RAFT_TRANSPORT_UNAVAILABLE', what, { cause, details: { host, port, reason: cause.code } });
}
