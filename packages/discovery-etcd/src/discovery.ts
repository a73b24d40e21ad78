import { type DiscoveredNode, type Discovery, type Logger, type LoggerLike, toLogger } from '@raft/core';
import { pause, type RegistryBackend, type RegistryView, registration, registryDiscovery } from '@raft/core/discovery';
import { viaProxy } from '@raft/core/extensions';
import { Etcd3, EtcdLeaseInvalidError, type IOptions, isRecoverableError, type Lease } from 'etcd3';
import { etcdClient, etcdUrl } from './etcd-client.js';

export interface EtcdDiscoveryOptions {
  /** Default `http://127.0.0.1:2379`. With `https:` the connection is encrypted. A user in a URL is ignored: set `username`. */
  readonly endpoints?: readonly string[];
  /** The key prefix of the registrations; one per cluster. Default `/raft/default/`. */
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

/** Discovers nodes through etcd. Each node keeps a key alive under a lease. */
export function etcdDiscovery(options: EtcdDiscoveryOptions = {}): Discovery {
  // gRPC would take a user and a password in a URL for a part of the host's name, and quote them in its errors.
  const endpoints = (options.endpoints ?? ['http://127.0.0.1:2379']).map((url) =>
    url.replace(/^(https?:\/\/).*@/, '$1'),
  );
  const name = `etcd at ${endpoints.join(', ')}${viaProxy(...endpoints.map(etcdUrl))}`;
  const where = `the prefix ${options.prefix ?? defaultPrefix} of ${name}`;
  return registryDiscovery(new EtcdBackend(endpoints, options), { ...options, name, where, removal });
}

const defaultPrefix = '/raft/default/';
const removal = 'a key in etcd expires with its lease, or at once with `etcdctl del`';
const advice = 'check that the other nodes are running, and use the same prefix and etcd cluster';

/** The errors after which etcd's own client authenticates again. The library does so only for an invalid token. */
const staleToken = /revision of auth store is old|user name is empty/;

/** A lease, with the client that keeps it alive. */
interface Held {
  readonly id: string;
  readonly lease: Lease;
  readonly client: Etcd3;
}

type Policy = NonNullable<NonNullable<IOptions['faultHandling']>['global']>;

/**
 * A policy without retries or a circuit breaker; the caller retries. The library's default pauses for five seconds
 * after a few failures, during which a lease can expire. The library uses only `execute`.
 */
const once = { execute: async (call: () => unknown) => call() } as unknown as Policy;

/** One attempt per endpoint, so that a request succeeds while any endpoint responds. */
function oncePer(endpoints: readonly string[]): Policy {
  const execute = async (call: () => unknown): Promise<unknown> => {
    for (let left = endpoints.length; ; left--) {
      try {
        return await call();
      } catch (error) {
        if (left <= 1 || !(error instanceof Error && isRecoverableError(error))) throw error;
      }
    }
  };
  return { execute } as unknown as Policy;
}

function clientOptions(endpoints: readonly string[], options: EtcdDiscoveryOptions): IOptions {
  const { username, password, ca, cert, key } = options;
  const pem = (text: string): Buffer => Buffer.from(text);
  const certificates = cert !== undefined && key !== undefined ? { certChain: pem(cert), privateKey: pem(key) } : {};
  const secure = endpoints.some((endpoint) => endpoint.startsWith('https:'));
  const { timeoutMs = 10_000 } = options;
  return {
    hosts: [...endpoints],
    faultHandling: { global: oncePer(endpoints), host: () => once },
    defaultCallOptions: ({ isStream }) => (isStream ? {} : { deadline: Date.now() + timeoutMs / endpoints.length }),
    // Detects a connection that died silently.
    grpcOptions: { 'grpc.keepalive_time_ms': 10_000, 'grpc.keepalive_timeout_ms': 5_000 },
    ...(username !== undefined && password !== undefined && { auth: { username, password } }),
    ...(secure && {
      credentials: { rootCertificate: ca === undefined ? (undefined as never) : pem(ca), ...certificates },
    }),
  };
}

class EtcdBackend implements RegistryBackend {
  readonly #connect: () => Etcd3;
  /** Replaced to authenticate again, which is why a lease has a client of its own. */
  #client: Etcd3;
  readonly #prefix: string;
  readonly #options: EtcdDiscoveryOptions;
  readonly #logger: Logger | undefined;
  readonly #closing = new AbortController();
  #wanted: DiscoveredNode | undefined;
  /** The lease of the registration. */
  #registered: Held | undefined;

  constructor(endpoints: readonly string[], options: EtcdDiscoveryOptions) {
    this.#options = options;
    this.#logger = options.logger ? toLogger(options.logger) : undefined;
    this.#prefix = options.prefix ?? defaultPrefix;
    this.#connect = () => etcdClient(Etcd3, clientOptions(endpoints, options), import.meta.url);
    this.#client = this.#connect();
  }

  async put(self: DiscoveredNode, signal: AbortSignal): Promise<void> {
    this.#wanted = self;
    if (this.#registered === undefined) await this.#announce(self, signal);
    else await this.#write(this.#registered, self);
  }

  async remove(): Promise<void> {
    this.#wanted = undefined;
    const held = this.#registered;
    this.#registered = undefined;
    if (held !== undefined) await this.#revoke(held);
  }

  async view(signal: AbortSignal, after?: string): Promise<RegistryView> {
    if (after !== undefined) await this.#change(after, signal);
    const { kvs, header } = await this.#call((client) => client.getAll().prefix(this.#prefix).exec());
    // A response can lack the header, although the types do not say so.
    if ((header as typeof header | null) === null) throw new Error('its response has no revision');
    const nodes = kvs.map(({ value }) => nodeIn(value)).filter((node) => node !== null);
    // The key was deleted externally while its lease is still alive.
    if (!nodes.some(({ id }) => id === this.#wanted?.id)) await this.#restore();
    return { nodes, position: header.revision, advice };
  }

  async close(): Promise<void> {
    this.#closing.abort();
    this.#client.close();
    if (this.#registered !== undefined) release(this.#registered);
  }

  async #call<T>(request: (client: Etcd3) => Promise<T>): Promise<T> {
    const client = this.#client;
    try {
      return await request(client);
    } catch (error) {
      if (this.#options.username === undefined || !staleToken.test(String(error))) throw error;
      this.#replace(client);
      return request(this.#client);
    }
  }

  #replace(client: Etcd3): void {
    if (client !== this.#client || this.#closing.signal.aborted) return;
    this.#client = this.#connect();
    client.close();
  }

  async #revoke(held: Held): Promise<void> {
    release(held);
    await this.#call((client) => client.leaseClient.leaseRevoke({ ID: held.id })).catch((error: unknown) => {
      if (!(error instanceof EtcdLeaseInvalidError)) throw error;
    });
  }

  async #announce(self: DiscoveredNode, signal: AbortSignal): Promise<void> {
    const client = this.#connect();
    const lease = client.lease(Math.max(1, Math.round((this.#options.ttlMs ?? 60_000) / 1_000)));
    const id = await lease.grant().catch((error: unknown) => {
      release({ lease, client });
      throw error;
    });
    const held = { id, lease, client };
    try {
      signal.throwIfAborted();
      await this.#write(held, self);
      signal.throwIfAborted();
      if (this.#wanted === undefined) throw new Error('the registration was cancelled');
    } catch (error) {
      await this.#revoke(held).catch(() => {});
      await this.#restore();
      throw error;
    }
    this.#registered = held;
    lease.once('lost', () => {
      client.close();
      void this.#announceAgain(held);
    });
  }

  /** An abandoned attempt may have put the key under its own lease, whose revocation then deleted the key. */
  async #restore(): Promise<void> {
    if (this.#registered === undefined || this.#wanted === undefined) return;
    await this.#write(this.#registered, this.#wanted).catch(() => {});
  }

  async #write({ id }: Held, self: DiscoveredNode): Promise<void> {
    await this.#call((client) =>
      client
        .put(this.#prefix + self.id)
        .value(JSON.stringify(self))
        .lease(id)
        .exec(),
    );
  }

  /** Registers again after the lease and its key expired during an outage. */
  async #announceAgain(lost: Held): Promise<void> {
    const { ttlMs = 60_000 } = this.#options;
    for (let pauseMs = 200; ; pauseMs = Math.min(2 * pauseMs, ttlMs / 3, 10_000)) {
      const self = this.#wanted;
      if (self === undefined || this.#registered !== lost || this.#closing.signal.aborted) return;
      try {
        await this.#announce(self, this.#closing.signal);
        return;
      } catch (error) {
        // An error of gRPC also holds the metadata of its call.
        const { message, stack, code } = error as NodeJS.ErrnoException;
        this.#logger?.warn(
          { err: Object.assign(new Error(message), { stack, code }), pauseMs },
          'the registration in etcd could not be renewed; trying again',
        );
        await pause(pauseMs, this.#closing.signal);
      }
    }
  }

  /** Waits for a change after `revision`, or for the next refresh. A failed watch counts as a change. */
  async #change(revision: string, signal: AbortSignal): Promise<void> {
    const { refreshIntervalMs = 30_000, watch = true } = this.#options;
    if (!watch) return pause(refreshIntervalMs, signal);
    const changed = new AbortController();
    const done = (): void => changed.abort();
    const next = String(BigInt(revision) + 1n);
    const client = this.#client;
    const watcher = client.watch().prefix(this.#prefix).startRevision(next).watcher();
    for (const event of ['put', 'delete', 'error', 'end', 'disconnected'] as const) watcher.on(event as 'put', done);
    // All watches of a client share one stream, which keeps the token that it was opened with.
    watcher.once('error', () => this.#replace(client));
    await pause(refreshIntervalMs, AbortSignal.any([signal, changed.signal]));
    // Not awaited: cancelling a watch that etcd has already ended never resolves.
    void watcher.cancel().catch(() => {});
  }
}

/** Stops renewing the lease. */
function release({ lease, client }: Omit<Held, 'id'>): void {
  lease.release();
  client.close();
}

function nodeIn(value: Buffer): DiscoveredNode | null {
  try {
    const { id, address, port, metadata } = JSON.parse(value.toString()) as Partial<DiscoveredNode>;
    return registration(id, address, port, metadata);
  } catch {
    return null;
  }
}
