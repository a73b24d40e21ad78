import type { LoggerLike } from '@raft/core';

export interface ConsulDiscoveryOptions {
  /**
   * URL of the local agent, or of several agents that are tried in turn: `http` or `https`, a host and a port. Default
   * `http://127.0.0.1:8500`. Consul's variables are not read, so it is required if they name another address.
   */
  readonly url?: string | readonly string[];
  /** The service under which the nodes are registered; one for each cluster. Required unless the node has a `clusterId`. Default `raft`. */
  readonly serviceName?: string;
  /** An ACL token that may write the service and read the nodes. Default: none. */
  readonly token?: string;
  /** The trusted CA certificates, as PEM text. Default: the system's. */
  readonly ca?: string;
  /** This client's certificate, as PEM text; needs `key`. Default: none. */
  readonly cert?: string;
  /** The private key of `cert`, as PEM text. */
  readonly key?: string;
  /** Default: the agent's own. */
  readonly datacenter?: string;
  /** Tags of the registration. Default: none. */
  readonly tags?: readonly string[];
  /**
   * TTL of the registration's health check. Default 60,000. Consul deregisters a failed node after ten times as long,
   * and no sooner than a minute.
   */
  readonly ttlMs?: number;
  /** Request timeout. Default 10,000. */
  readonly timeoutMs?: number;
  /** How long a watch waits for a change before it polls anyway. Default 30,000. */
  readonly refreshIntervalMs?: number;
  /** `false`: poll every `refreshIntervalMs` instead of watching. Default true. */
  readonly watch?: boolean;
  /** Default: silent. */
  readonly logger?: LoggerLike;
}
