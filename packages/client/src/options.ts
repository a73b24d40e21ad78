import { isIPv6 } from 'node:net';
import { isPromise } from 'node:util/types';
import type { Codec, RaftError } from '@raft/base';
import { invalidArgument } from '@raft/base/helpers';
import { isOfJsonCodec, isPlainOnNetwork } from '@raft/base/internal';

/** PEM text, not paths. */
export interface ClientTls {
  /** The authorities that verify the nodes' certificates. Default: the system's. */
  readonly ca?: string | Buffer;
  /** A client certificate, which can carry a role. */
  readonly cert?: string | Buffer;
  readonly key?: string | Buffer;
  /** The name that the nodes' certificates must have. Default: the host of each URL. */
  readonly servername?: string;
}

export interface ConnectOptions<C = unknown> {
  /**
   * Admin APIs of any members: URLs, or `host:port`, which is HTTPS if `tls` is set. A string may list several, with
   * commas. A `token` is sent beyond loopback only over TLS, or if such an endpoint is written with `http://`.
   */
  readonly endpoints: string | readonly string[];
  /** Credentials, or a source of them that is read for each connection, such as `tlsFiles` of `@raft/security`. */
  readonly tls?: ClientTls | { readonly current: ClientTls } | undefined;
  /** A token of the admin API. A function is called for each connection, so that the token can be rotated. */
  readonly token?: string | (() => string) | undefined;
  /** The codec of the nodes. Default: commands are sent as JSON. */
  readonly codec?: Codec<C>;
  /** Nodes with another `clusterId` are not used. Default: that of the first node that responds. */
  readonly clusterId?: string;
  /**
   * Continues with a cluster that was restored or recovered from this one, although acknowledged writes may be gone.
   * Commands in flight then fail as indeterminate, and watches with `RAFT_COMPACTED`. Default false: every call fails
   * with `RAFT_CLUSTER_MISMATCH`.
   */
  readonly followRestores?: boolean;
  /** Aborts `connect`. It has no effect afterwards. */
  readonly signal?: AbortSignal;
  /** Milliseconds for which `connect` tries to reach a node. Default 10,000. */
  readonly connectTimeoutMs?: number;
  /** The default `timeoutMs` of `apply`, including retries. Default 30,000. */
  readonly applyTimeoutMs?: number;
  /** The default `timeoutMs` of `read`, including retries. Default 10,000. */
  readonly readTimeoutMs?: number;
  /** Milliseconds after which a connection to a silent node is closed. Other nodes are tried earlier. Default 5,000. */
  readonly pingTimeoutMs?: number;
  /** Calls beyond this many pending ones are rejected with `RAFT_OVERLOADED`. Default 100,000. */
  readonly maxPendingCalls?: number;
  /** Like `maxPendingCalls`, for the size of the pending commands and queries. Default 256 MiB. */
  readonly maxPendingBytes?: number;
}

export const defaults = {
  connectTimeoutMs: 10_000,
  applyTimeoutMs: 30_000,
  readTimeoutMs: 10_000,
  pingTimeoutMs: 5_000,
  maxPendingCalls: 100_000,
  maxPendingBytes: 256 * 1024 * 1024,
};

export interface Settings extends Readonly<typeof defaults>, Pick<ConnectOptions, 'tls' | 'token'> {
  readonly endpoints: readonly string[];
  /** Undefined for JSON. */
  readonly codec: Codec<unknown> | undefined;
  readonly clusterId: string | undefined;
  readonly followRestores: boolean;
  /** Whether the client may dial the plain HTTP URLs that members on other machines advertise. */
  readonly allowsPlainText: boolean;
  /** The one endpoint is a member on this machine, which the client uses whoever the leader is. */
  readonly isLocal: boolean;
}

/** @throws {RaftError} `RAFT_INVALID_CONFIG` */
export function settingsOf(options: ConnectOptions): Settings {
  const { endpoints: given, tls, token, codec, clusterId, followRestores = false } = options ?? {};
  const list = (typeof given === 'string' ? given.split(',') : given) ?? [];
  if (!Array.isArray(list) || list.length === 0) {
    throw invalidConfig("endpoints must list the admin API of at least one node, as in ['10.0.0.1:8080']");
  }
  const urlOf = (one: unknown): string => endpointUrl(String(one).trim(), tls !== undefined);
  // An endpoint with an `@` is checked first, because a comma in its password has split it in two.
  for (const one of list) if (String(one).includes('@')) urlOf(one);
  const endpoints = [...new Set(list.map(urlOf))];
  if (tls !== undefined && !endpoints.some((url) => url.startsWith('https:'))) {
    throw invalidConfig('tls is set, but no endpoint uses it: write them with https://, or as host:port');
  }
  if (typeof token !== 'function') authorizationOf(token);
  const exposed = list.find((one) => !String(one).includes('://') && isPlainOnNetwork(urlOf(one)));
  if (token !== undefined && exposed !== undefined) {
    const url = urlOf(exposed);
    throw invalidConfig(
      `the token would be sent to ${new URL(url).host} in plain text: set tls, or write the endpoint as ${url} if you trust the network. See docs/reference/client.md#options`,
    );
  }
  if (typeof followRestores !== 'boolean') {
    throw invalidConfig(`followRestores must be true or false, not ${JSON.stringify(followRestores)}`);
  }
  const numbers = { ...defaults };
  for (const name of Object.keys(defaults) as (keyof typeof defaults)[]) {
    const value = options[name] ?? defaults[name];
    const most = name.endsWith('Ms') ? 2 ** 31 - 1 : Number.MAX_SAFE_INTEGER;
    if (typeof value !== 'number' || !(value >= 1 && value <= most)) {
      throw invalidConfig(`${name} must be a number from 1 to ${most}, not ${value}`);
    }
    numbers[name] = value;
  }
  return {
    ...numbers,
    endpoints,
    tls,
    token,
    clusterId,
    followRestores,
    allowsPlainText: token === undefined || endpoints.some(isPlainOnNetwork),
    isLocal: false,
    codec: isOfJsonCodec(codec?.encode) ? undefined : (codec?.remote ?? codec),
  };
}

/** The header for a token. Node's own error would not say what is wrong. */
export function authorizationOf(token: string | undefined): { readonly Authorization?: string } {
  if (token === undefined) return {};
  if (isPromise(token)) {
    // Nothing waits for this promise, so its rejection would end the process.
    token.catch(() => {});
    throw invalidConfig('the token is a promise: await it first, and let a token function return the latest one');
  }
  if (typeof token === 'string' && /^[\x21-\x7e\xa1-\xff]+$/.test(token.trim())) {
    return { Authorization: `Bearer ${token.trim()}` };
  }
  throw invalidConfig('the token is empty, or has a space or a character that a header cannot carry');
}

function endpointUrl(text: string, usesTls: boolean): string {
  const url = normalUrl(text.includes('://') ? text : `${usesTls ? 'https' : 'http'}://${withPort(text)}`);
  // URL would read a bare port number as an IPv4 address.
  if (url !== null && !/^\d*$/.test(text)) return url;
  if (text.includes('@')) throw invalidConfig('an endpoint cannot contain credentials: set token');
  // A query may hold a token.
  const shown = text.replace(/(?<=[?#]).+/s, '…');
  throw invalidConfig(`the endpoint '${shown}' must be host:port, or an http or https URL`);
}

function withPort(text: string): string {
  if (isIPv6(text)) return `[${text}]:8080`;
  return /^[^/]*:\d+(\/|$)/.test(text) ? text : text.replace(/\/|$/, ':8080$&');
}

/** An HTTP URL without a trailing slash; null for anything else. */
export function normalUrl(text: string): string | null {
  if (!URL.canParse(text)) return null;
  const { protocol, username, password, search, origin, pathname } = new URL(text);
  if (!/^https?:$/.test(protocol) || username + password + search !== '') return null;
  return origin + pathname.replace(/\/+$/, '');
}

function invalidConfig(message: string): RaftError {
  return invalidArgument(message, { code: 'RAFT_INVALID_CONFIG' });
}
