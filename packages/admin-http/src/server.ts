import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import { createServer as createSecureServer, type ServerOptions } from 'node:https';
import { isIP } from 'node:net';
import type { TLSSocket } from 'node:tls';
import { boundedLogger, type Logger, RaftError, silentLogger, type TlsOptions, toLogger } from '@raft/core';
import { nodeRequest, problemResponse, sendResponse } from '@raft/middleware';
import { adminApi, reworded } from './api.js';
import { refuseForeignNames } from './http/browsers.js';
import type { Caller } from './http/caller.js';
import type { AnyNode } from './node.js';
import type { AdminServerOptions } from './options.js';

/** A server for the administrators' interface of one node. */
export interface AdminServer {
  /** `http://host:port` and the prefix; known once it listens. */
  readonly url: string;
  /** Listens. Rejects with `RAFT_TRANSPORT_UNAVAILABLE` when it cannot. */
  start(): Promise<void>;
  /** Answers what was asked, then closes; after `timeoutMs` (default 5,000) whatever is left. Idempotent. */
  stop(options?: { readonly timeoutMs?: number }): Promise<void>;
}

/**
 * @throws {RaftError} `RAFT_INVALID_CONFIG` when it would listen beyond this machine without `access`, unless
 * `allowUnauthenticated` says so.
 */
export function adminServer(node: AnyNode, options: AdminServerOptions = {}): AdminServer {
  const { host = '127.0.0.1', access, allowUnauthenticated = false } = options;
  if (access === undefined && !isLoopback(host) && !allowUnauthenticated) {
    const what = `the admin API would listen on ${host} without authentication`;
    throw new RaftError(
      'RAFT_INVALID_CONFIG',
      `${what}: set the option access, listen on 127.0.0.1, or set allowUnauthenticated`,
    );
  }
  return new Server(node, options);
}

class Server implements AdminServer {
  private readonly api;
  private readonly server;
  private readonly logger: Logger;
  private stopping: Promise<void> | undefined;
  private readonly endTls: () => void;

  constructor(
    node: AnyNode,
    private readonly options: AdminServerOptions,
  ) {
    const { tls, logger = silentLogger } = options;
    this.logger = boundedLogger(toLogger(logger));
    this.api = adminApi(node, options);
    const onRequest = (request: IncomingMessage, response: ServerResponse): void => void this.answer(request, response);
    if (tls === undefined) {
      this.server = createServer(onRequest);
      this.endTls = () => {};
    } else {
      const server = createSecureServer(secureOptions(tls), onRequest);
      this.server = server;
      const { credentials } = tls;
      const renew = (): void => server.setSecureContext(secureOptions(tls));
      this.endTls = 'onChange' in credentials ? credentials.onChange(renew) : () => {};
    }
  }

  get url(): string {
    const { host = '127.0.0.1', tls, pathPrefix = '/consensus' } = this.options;
    const bound = this.server.address();
    if (bound === null || typeof bound === 'string') {
      throw new RaftError('RAFT_NOT_STARTED', 'the URL of the admin API is not known until it has started');
    }
    const name = host === '0.0.0.0' || host === '::' ? 'localhost' : isIP(host) === 6 ? `[${host}]` : host;
    return `${tls === undefined ? 'http' : 'https'}://${name}:${bound.port}${pathPrefix}`;
  }

  start(): Promise<void> {
    const { host = '127.0.0.1', port = 8_080 } = this.options;
    return new Promise((resolve, reject) => {
      this.server.once('error', (cause: NodeJS.ErrnoException) => {
        const why = cause.code === 'EADDRINUSE' ? 'the port is in use; choose another one' : cause.message;
        reject(
          new RaftError('RAFT_TRANSPORT_UNAVAILABLE', `the admin API cannot listen on ${host}:${port}: ${why}`, {
            cause,
          }),
        );
      });
      this.server.listen(port, host, resolve);
    });
  }

  stop({ timeoutMs = 5_000 } = {}): Promise<void> {
    this.stopping ??= this.close(timeoutMs);
    return this.stopping;
  }

  private async close(timeoutMs: number): Promise<void> {
    this.endTls();
    await this.api.close();
    if (!this.server.listening) return;
    const closed = new Promise<void>((resolve) => this.server.close(() => resolve()));
    this.server.closeIdleConnections();
    const timer = setTimeout(() => this.server.closeAllConnections(), timeoutMs);
    await closed;
    clearTimeout(timer);
  }

  private async answerTo(request: Request, caller: Caller): Promise<Response> {
    const { host = '127.0.0.1', access, allowUnauthenticated = false } = this.options;
    if (access === undefined && isLoopback(host) && !allowUnauthenticated) {
      try {
        refuseForeignNames(request);
      } catch (error) {
        return problemResponse(reworded(RaftError.from(error), this.options), { leader: null, leaderUrl: null });
      }
    }
    return this.api.fetch(request, caller);
  }

  private async answer(message: IncomingMessage, response: ServerResponse): Promise<void> {
    try {
      await sendResponse(await this.answerTo(nodeRequest(message, response), callerOf(message)), response);
    } catch (error) {
      // Mostly the fault of the client, which chooses both the URL and the error that quotes it.
      const [path, reason] = [message.url, String(error)].map((text) => text?.slice(0, 200));
      this.logger.warn({ path, reason }, 'a request failed');
      if (!response.headersSent) response.writeHead(400);
      response.end();
    }
  }
}

function callerOf({ socket }: IncomingMessage): Caller {
  const address = socket.remoteAddress ?? 'unknown';
  const secure = socket as TLSSocket;
  return secure.authorized === true ? { address, certificate: secure.getPeerCertificate() } : { address };
}

function secureOptions({ credentials, mutual = true, minVersion = 'TLSv1.2', ciphers }: TlsOptions): ServerOptions {
  const { cert, key, ca } = 'current' in credentials ? credentials.current : credentials;
  // People come with a token as well as with a certificate: one is asked for, and none is refused for lack of it.
  const asks = { requestCert: mutual && ca !== undefined, rejectUnauthorized: false };
  return { cert, key, minVersion, ...(ca !== undefined && { ca }), ...(ciphers !== undefined && { ciphers }), ...asks };
}

function isLoopback(host: string): boolean {
  return host === 'localhost' || host === '::1' || host.startsWith('127.');
}
