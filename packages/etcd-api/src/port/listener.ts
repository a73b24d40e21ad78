import { constants } from 'node:crypto';
import { once } from 'node:events';
import { createServer as createHttp1Server } from 'node:http';
import type { Http2Session } from 'node:http2';
import { type AddressInfo, createServer, type Server, type Socket } from 'node:net';
import { createServer as createTlsServer } from 'node:tls';
import type { Logger } from '@raft/core';
import { currentOf, type Settings } from '../options.js';
import type { Connection, Router } from '../router.js';
import { Http1Requests } from './http1-requests.js';
import { startSession } from './http2-session.js';
import { logRejectedCertificates } from './rejected-certificates.js';

/** The first bytes of HTTP/2's preface. No method of HTTP/1.1 starts with them. */
const http2Start = 'PRI';
/** A connection that has sent nothing for this long is closed. */
const silentMs = 60_000;
const graceMs = 1_000;
/** A resumed session would skip the check of the client's certificate, and a renegotiation could swap it. */
const secureOptions = constants.SSL_OP_NO_TICKET | constants.SSL_OP_NO_RENEGOTIATION;

/** One port for HTTP/2 and HTTP/1.1, with or without TLS. The first bytes of a connection tell which it speaks. */
export class Listener {
  readonly #server: Server;
  /** It never listens, and only parses the connections that it is given. Like etcd, it leaves idle ones open. */
  readonly #http1 = createHttp1Server({ keepAliveTimeout: 0 });
  readonly #sockets = new Set<Socket>();
  readonly #sessions = new Map<Socket, Http2Session>();
  /** The connections that do not speak HTTP/2, or not yet. */
  readonly #others = new Map<Socket, Http1Requests>();
  #unsubscribe = (): void => {};
  #isClosing = false;
  readonly #settings: Settings;
  readonly #router: Router;

  constructor(settings: Settings, router: Router, logger: Logger) {
    this.#settings = settings;
    this.#router = router;
    this.#server = this.#createServer();
    logRejectedCertificates(this.#server, logger);
    // HTTP/2 has no error for a whole connection that clients would show, so they see it closed and try another member.
    this.#server.maxConnections = settings.maxConnections;
    this.#server.on('drop', () =>
      logger.warn(
        { limit: settings.maxConnections },
        "a connection for etcd's protocol was refused: see maxConnections",
      ),
    );
    this.#server.on('error', (error) => logger.warn({ err: error }, "the server for etcd's protocol failed"));
    this.#server.on('connection', (socket: Socket) => {
      this.#sockets.add(socket.setKeepAlive(true, 60_000).setNoDelay());
      socket.once('close', () => this.#sockets.delete(socket));
    });
    this.#http1.on('request', (request, response) => this.#others.get(request.socket)?.add(request, response));
  }

  /** Undefined unless it listens. */
  get port(): number | undefined {
    return (this.#server.address() as AddressInfo | null)?.port;
  }

  async listen(): Promise<void> {
    await once(this.#server.listen(this.#settings.port, this.#settings.host), 'listening');
  }

  /** Tells clients to go elsewhere, ends the streams, and gives other calls a second to finish. */
  async close(): Promise<void> {
    this.#unsubscribe();
    if (!this.#server.listening) return;
    this.#isClosing = true;
    const closed = new Promise((resolve) => this.#server.close(resolve));
    // GOAWAY comes first, or a client would reopen its streams on the same connection.
    for (const session of this.#sessions.values()) session.close();
    this.#router.stop();
    for (const requests of this.#others.values()) requests.closeWhenIdle();
    const timer = setTimeout(() => {
      for (const open of [...this.#sessions.values(), ...this.#sockets]) open.destroy();
    }, graceMs);
    await closed;
    clearTimeout(timer);
  }

  #createServer(): Server {
    const { tls } = this.#settings;
    if (tls === undefined) return createServer(this.#accept);
    const context = () => {
      const { cert, key, ca } = currentOf(tls);
      // The process's default for `maxVersion` may be below `minVersion`, or below that of a client.
      const policy = { ...this.#settings.tlsPolicy, maxVersion: 'TLSv1.3' } as const;
      return { cert, key, ...policy, ...(ca !== undefined && { ca, secureOptions }) };
    };
    const requestCert = context().ca !== undefined;
    const options = { ...context(), requestCert, handshakeTimeout: 10_000, ALPNProtocols: ['h2', 'http/1.1'] };
    const server = createTlsServer(options, (socket) => {
      const onExpiring = (): void => this.#askToReconnect(socket);
      if ('current' in tls && tls.guardConnection?.(socket, { onExpiring }) === false) socket.destroy();
      else this.#accept(socket);
    });
    // Node leaves a connection open whose handshake has timed out.
    server.on('tlsClientError', (_, socket) => socket.destroy());
    if ('onChange' in tls) this.#unsubscribe = tls.onChange(() => server.setSecureContext(context()));
    return server;
  }

  /** Calls in flight go on, and later ones use a new connection. */
  #askToReconnect(socket: Socket): void {
    this.#sessions.get(socket)?.close();
    this.#others.get(socket)?.closeAfterNextRequest();
  }

  readonly #accept = (socket: Socket): void => {
    if (this.#isClosing) return void socket.destroy();
    const connection = this.#router.connect(socket);
    this.#others.set(socket, new Http1Requests(socket, (exchange) => this.#router.serveHttp(exchange, connection)));
    const timer = setTimeout(() => socket.destroy(), silentMs).unref();
    // After an error, `close` follows.
    socket.on('error', () => {});
    socket.once('close', () => {
      clearTimeout(timer);
      this.#others.delete(socket);
    });
    let start: Buffer = Buffer.alloc(0);
    const sniff = (chunk: Buffer): void => {
      start = Buffer.concat([start, chunk]);
      if (start.length < http2Start.length) return;
      clearTimeout(timer);
      socket.off('data', sniff).pause().unshift(start);
      if (start.toString('latin1', 0, http2Start.length) === http2Start) this.#serveHttp2(socket, connection);
      else this.#http1.emit('connection', socket);
      socket.resume();
    };
    socket.on('data', sniff);
  };

  #serveHttp2(socket: Socket, connection: Connection): void {
    this.#others.delete(socket);
    const session = startSession(socket, this.#settings.maxStreams, (stream, headers) =>
      this.#router.serveStream(stream, headers, connection),
    );
    this.#sessions.set(socket, session);
    session.once('close', () => this.#sessions.delete(socket));
  }
}
