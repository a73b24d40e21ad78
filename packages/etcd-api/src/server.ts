import { once } from 'node:events';
import {
  createSecureServer,
  createServer,
  type Http2SecureServer,
  type Http2Server,
  type Http2Session,
} from 'node:http2';
import type { AddressInfo, Socket } from 'node:net';
import { ByteBudget, boundedLogger, RaftError, silentLogger, toLogger } from '@raft/core';
import { Backend, type MapNode } from './backend.js';
import { currentOf, type EtcdServerOptions, type Settings, settingsOf } from './options.js';
import { Messages } from './protocol/messages.js';
import { Router } from './router.js';
import { advertise, hostAndPort } from './services/cluster.js';

/** `await using` stops it. */
export interface EtcdServer extends AsyncDisposable {
  /** Such as `http://127.0.0.1:2379`. Throws `RAFT_NOT_STARTED` unless it listens. */
  readonly url: string;
  /** Listens. The node may start later. Rejects with `RAFT_TRANSPORT_UNAVAILABLE` if the address cannot be used. */
  start(): Promise<void>;
  /** Ends watches, gives other calls a second to finish, and closes. Leaves the node running. Idempotent. */
  stop(): Promise<void>;
}

const graceMs = 1_000;
const windowBytes = 4 * 1024 * 1024;
/** A stream's window bounds what its client can make the server buffer while the stream is not read. */
const streamWindowBytes = 256 * 1024;

/**
 * Serves etcd's v3 gRPC protocol from a node whose state machine is the map of `@raft/kv`.
 *
 * @throws {RaftError} `RAFT_INVALID_CONFIG`, which lists every problem of the options.
 */
export function etcdServer(node: MapNode, options: EtcdServerOptions = {}): EtcdServer {
  return new Server(new Backend(node), settingsOf(options));
}

class Server implements EtcdServer {
  readonly #router: Router;
  readonly #server: Http2Server | Http2SecureServer;
  readonly #sessions = new Set<Http2Session>();
  readonly #sockets = new Set<Socket>();
  readonly #stopped = new AbortController();
  #starting: Promise<void> | undefined;
  #stopping: Promise<void> | undefined;

  constructor(
    private readonly backend: Backend,
    private readonly settings: Settings,
  ) {
    const logger = boundedLogger(toLogger(settings.logger ?? silentLogger));
    this.#router = new Router(
      { backend, settings, messages: new Messages(), budget: new ByteBudget(settings), watchers: { open: 0 } },
      logger,
    );
    this.#server = this.#createServer();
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
      this.#sockets.add(socket.setKeepAlive(true, 60_000));
      socket.once('close', () => this.#sockets.delete(socket));
    });
    this.#server.on('session', (session: Http2Session) => {
      if (session.destroyed) return;
      this.#sessions.add(session);
      session.once('close', () => this.#sessions.delete(session));
      session.setLocalWindowSize(windowBytes);
      this.#router.serve(session);
    });
  }

  get url(): string {
    const bound = this.#server.address() as AddressInfo | null;
    if (bound === null) throw new RaftError('RAFT_NOT_STARTED', 'the server is not listening: await start() first');
    return `${this.settings.tls === undefined ? 'http' : 'https'}://${hostAndPort(this.settings.host, bound.port)}`;
  }

  start(): Promise<void> {
    if (this.#stopping !== undefined) {
      return Promise.reject(new RaftError('RAFT_STOPPED', 'the server was stopped: create a new one'));
    }
    this.#starting ??= this.#listen();
    return this.#starting;
  }

  stop(): Promise<void> {
    this.#stopping ??= this.#close();
    return this.#stopping;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.stop();
  }

  #createServer(): Http2Server | Http2SecureServer {
    const { tls, maxStreams: maxConcurrentStreams } = this.settings;
    // The budget bounds what a session holds, so Node's own limit, in megabytes, must not come first.
    const http2Options = {
      maxSessionMemory: 1_024,
      settings: { initialWindowSize: streamWindowBytes, maxConcurrentStreams },
    };
    if (tls === undefined) return createServer(http2Options);
    const context = () => {
      const { cert, key, ca } = currentOf(tls);
      return { cert, key, ...(ca !== undefined && { ca }) };
    };
    const requestCert = context().ca !== undefined;
    const server = createSecureServer({ ...http2Options, ...context(), requestCert, handshakeTimeout: 10_000 });
    if ('onChange' in tls) {
      const unsubscribe = tls.onChange(() => server.setSecureContext(context()));
      this.#stopped.signal.addEventListener('abort', unsubscribe);
    }
    return server;
  }

  async #listen(): Promise<void> {
    const { host, port } = this.settings;
    try {
      await once(this.#server.listen(port, host), 'listening');
    } catch (cause) {
      const message = `cannot serve etcd's protocol on ${hostAndPort(host, port)}: ${(cause as Error).message}. Check that the address is local and the port is free`;
      throw new RaftError('RAFT_TRANSPORT_UNAVAILABLE', message, { cause });
    }
    const { signal } = this.#stopped;
    const timer = setInterval(() => this.#router.check(), 1_000).unref();
    signal.addEventListener('abort', () => clearInterval(timer));
    const { advertiseUrl = ['0.0.0.0', '::'].includes(host) ? undefined : this.url } = this.settings;
    if (advertiseUrl !== undefined) void advertise(this.backend, advertiseUrl, signal);
  }

  async #close(): Promise<void> {
    await this.#starting?.catch(() => {});
    this.#stopped.abort();
    if (!this.#server.listening) return;
    const closed = new Promise((resolve) => this.#server.close(resolve));
    this.#router.endStreams();
    for (const session of this.#sessions) session.close();
    const timer = setTimeout(() => {
      for (const open of [...this.#sessions, ...this.#sockets]) open.destroy();
    }, graceMs);
    await closed;
    clearTimeout(timer);
  }
}
