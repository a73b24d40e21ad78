import type { AccessControl } from '@raft/base';
import type { LoggerLike, TlsOptions } from '@raft/core';

/** The response to `GET /metrics`. */
export interface MetricsDocument {
  readonly contentType: string;
  readonly body: string;
}

export interface AdminApiOptions {
  /** The path under which the routes are served. Default `/consensus`. */
  readonly pathPrefix?: string;
  /**
   * Authentication and roles: `accessControl` of `@raft/security`. Without it, `adminServer` listens on loopback only,
   * and `adminApi` needs `allowUnauthenticated`.
   */
  readonly access?: AccessControl;
  /**
   * Allows serving without `access`: in a server of your own that checks its callers, beyond loopback, or under a host
   * name other than `localhost`, as behind a proxy or in a container. Default false.
   */
  readonly allowUnauthenticated?: boolean;
  /** Lets `GET /metrics` be read without a token. Default false. */
  readonly openMetrics?: boolean;
  /**
   * Renders the metrics for the request's `Accept` header; see `@raft/observability`. Without it, or if it returns
   * undefined, only `?format=json` works.
   */
  readonly metrics?: (accept: string) => MetricsDocument | undefined | Promise<MetricsDocument | undefined>;
  /** Returns the configuration with secrets masked. Default: `GET /config` responds with 404. */
  readonly config?: () => unknown;
  /** Reloads the configuration. Default: `POST /config/reload` responds with 404. */
  readonly reload?: () => unknown;
  /** Reports what `reload` would do, and changes nothing. Default: `POST /config/check` responds with 404. */
  readonly checkReload?: () => unknown;
  /** The maximum size of a request body, and of a frame from `@raft/client`. Default 2 MiB. */
  readonly maxBodyBytes?: number;
  /** Origins whose pages may use the API. Default: none. */
  readonly corsOrigins?: readonly string[];
  /** Serve the operators' console at `/dashboard`, and send browsers there from `/` and the prefix. Default true. */
  readonly dashboard?: boolean;
  /** How many events are kept for `GET /events` clients that reconnect or fall behind: at least 100. Default 1,000. */
  readonly eventHistory?: number;
  /** The maximum number of open `GET /events` streams. Default 1,024. */
  readonly maxEventStreams?: number;
  /**
   * Rewrites the text of errors, health checks and `/why`. If the function has `libraryTextOnly`, it does not get the text of
   * custom checks, or of rejected or invalid commands and queries. Default: unchanged.
   */
  readonly reword?: ((message: string) => string) & { readonly libraryTextOnly?: boolean };
  /** Default: silent. */
  readonly logger?: LoggerLike;
}

export interface AdminServerOptions extends AdminApiOptions {
  /** Default `127.0.0.1`. */
  readonly host?: string;
  /** Default 8080; 0 takes a free port. */
  readonly port?: number;
  /** Milliseconds in which a client must send the headers of a request; also limits the TLS handshake. Default 10,000. */
  readonly headersTimeoutMs?: number;
  /** Milliseconds in which a client must send a whole request. Does not limit the response. Default 60,000. */
  readonly requestTimeoutMs?: number;
  /** The maximum number of connections of `@raft/client`. Default 4,096. */
  readonly maxClientConnections?: number;
  /** The maximum number of watches on all those connections together. Default: one per 32 KiB of heap, at most 100,000. */
  readonly maxClientWatches?: number;
  /** The maximum number of other HTTP connections. Default 4,096. */
  readonly maxConnections?: number;
  /**
   * The most bytes of requests, answers and events that the server holds for all connections. Default: an eighth of the heap, from 32
   * to 512 MiB.
   */
  readonly maxBufferedBytes?: number;
  /** The same for one connection. Default: half of that. */
  readonly maxConnectionBufferedBytes?: number;
  /** Default: plain HTTP. With `mutual`, a client may present a certificate, which can carry its role. That needs `access`. */
  readonly tls?: TlsOptions;
}
