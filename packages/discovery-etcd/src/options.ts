import type { LoggerLike } from '@raft/core';

export interface EtcdDiscoveryOptions {
  /** Each is a host and a port, or `unix:PATH`. With `https://` the connection is encrypted. Default `http://127.0.0.1:2379`. */
  readonly endpoints?: readonly string[];
  /** The key prefix of the registrations; one per cluster. Required unless the node has a `clusterId`. Default `/raft/default/`. */
  readonly prefix?: string;
  /** The etcd user; needs `password`. Default: none. */
  readonly username?: string;
  /** The password of `username`. */
  readonly password?: string;
  /** The trusted CA certificates, as PEM text. Default: the system's. */
  readonly ca?: string;
  /** This client's certificate, as PEM text; needs `key`. Default: none. */
  readonly cert?: string;
  /** The private key of `cert`, as PEM text. */
  readonly key?: string;
  /** How long a registration outlives its node, in milliseconds. It is rounded to whole seconds. Default 60,000. */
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
