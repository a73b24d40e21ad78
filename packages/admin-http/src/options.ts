import type { LoggerLike, TlsOptions } from '@raft/core';
import type { AccessControl } from '@raft/security';

/** What `GET /metrics` answers with. */
export interface MetricsDocument {
  readonly contentType: string;
  readonly body: string;
}

export interface AdminApiOptions {
  /** Where the routes begin. Default `/consensus`. */
  readonly pathPrefix?: string;
  /**
   * Decides who may do what: `accessControl` of `@raft/security`. Default: everybody may do everything, so the server then
   * listens on this machine only.
   */
  readonly access?: AccessControl;
  /** Lets `GET /metrics` be read without a token. Default false. */
  readonly openMetrics?: boolean;
  /** Writes the metrics, given the request's `Accept`: `@raft/observability` has one. Default: only `?format=json`, also where it gives undefined. */
  readonly metrics?: (accept: string) => MetricsDocument | undefined | Promise<MetricsDocument | undefined>;
  /** The configuration as it may be shown, secrets masked. Default: `GET /config` answers 404. */
  readonly config?: () => unknown;
  /** Reads the configuration again. Default: `POST /config/reload` answers 404. */
  readonly reload?: () => unknown;
  /** Checks what `reload` would do, and changes nothing. Default: `POST /config/check` answers 404. */
  readonly checkReload?: () => unknown;
  /** Bytes of a request's body. Default 2 MiB. */
  readonly maxBodyBytes?: number;
  /** Origins whose pages may use the API. Default: none. */
  readonly corsOrigins?: readonly string[];
  /** Serve the operators' page at `/dashboard`. Default true. */
  readonly dashboard?: boolean;
  /** The last events that a reader of `GET /events` can ask for again: at least 100. Default 1,000. */
  readonly eventHistory?: number;
  /** Rewrites the text of errors, health checks and `/why`: `forOperators` of `@raft/config`. Default: unchanged. */
  readonly reword?: (message: string) => string;
  /** Default: silent. */
  readonly logger?: LoggerLike;
}

export interface AdminServerOptions extends AdminApiOptions {
  /** Default `127.0.0.1`. */
  readonly host?: string;
  /** Default 8080; 0 takes any. */
  readonly port?: number;
  /** Default: plain HTTP. With `mutual`, a client may show a certificate, which can carry its role. */
  readonly tls?: TlsOptions;
  /**
   * Has to be said to serve others than this machine without `access`: to listen beyond it, or to be reached under another
   * name than `localhost`, as through a proxy or from a container. Default false.
   */
  readonly allowUnauthenticated?: boolean;
}
