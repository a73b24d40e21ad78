import { constants } from 'node:crypto';
import { createServer, type RequestListener, type Server, type ServerResponse } from 'node:http';
import { createServer as createSecureServer } from 'node:https';
import type { TlsSource } from '@raft/core';

/** Serves an application, and finishes its pending requests when it closes. */
export class HttpServer {
  readonly #server: Server;
  readonly #pending = new Set<ServerResponse>();
  #stopping = false;

  constructor(app: RequestListener, tls: TlsSource | null = null) {
    const limits = { headersTimeout: 10_000, requestTimeout: 30_000, connectionsCheckingInterval: 1_000 };
    const onRequest: RequestListener = (request, response) => {
      this.#pending.add(response);
      response.on('close', () => {
        this.#pending.delete(response);
        this.#closeWhenIdle();
      });
      if (this.#stopping) response.shouldKeepAlive = false;
      app(request, response);
    };
    if (tls === null) {
      this.#server = createServer(limits, onRequest);
      return;
    }
    // A client certificate is optional, because a client can also use a token.
    const asks = { requestCert: tls.current.ca !== undefined, rejectUnauthorized: false };
    // A resumed session would skip the check of the certificate, and a renegotiation could swap it.
    const secureOptions = constants.SSL_OP_NO_TICKET | constants.SSL_OP_NO_RENEGOTIATION;
    const context = () => ({ ...tls.current, ...(asks.requestCert && { secureOptions }) });
    const server = createSecureServer(
      { ...limits, ...context(), ...asks, handshakeTimeout: limits.headersTimeout },
      onRequest,
    );
    server.prependListener('secureConnection', (socket) => tls.guardConnection?.(socket));
    tls.onChange(() => server.setSecureContext(context()));
    this.#server = server;
  }

  /** Rejects with the system's error, such as EADDRINUSE. */
  listen(host: string, port: number): Promise<void> {
    return new Promise((resolve, reject) => {
      this.#server.once('error', reject);
      this.#server.listen(port, host, () => {
        this.#server.off('error', reject);
        resolve();
      });
    });
  }

  /** The port that it listens on. */
  get port(): number {
    const address = this.#server.address();
    return typeof address === 'object' && address !== null ? address.port : 0;
  }

  /** Stops accepting connections. Resolves when the pending requests are finished, or after `timeoutMs`. */
  close(timeoutMs: number): Promise<void> {
    this.#stopping = true;
    for (const response of this.#pending) response.shouldKeepAlive = false;
    return new Promise((resolve) => {
      const timer = setTimeout(() => this.#server.closeAllConnections(), timeoutMs);
      this.#server.close(() => {
        clearTimeout(timer);
        resolve();
      });
      this.#closeWhenIdle();
    });
  }

  /** Includes connections that never sent a request, which `server.close` would wait for. */
  #closeWhenIdle(): void {
    if (this.#stopping && this.#pending.size === 0) this.#server.closeAllConnections();
  }
}
