import { viaProxy } from '@raft/base/helpers';
import type { DiscoveredNode, Discovery } from '@raft/core';
import {
  pause,
  RegistrationKeeper,
  type RegistryBackend,
  type RegistryView,
  registration,
  registryDiscovery,
} from '@raft/core/discovery';
import { Connection } from './connection.js';
import { checkCredentials } from './credentials.js';
import { endpointsOf } from './endpoints.js';
import { etcdUrl } from './etcd-client.js';
import type { EtcdDiscoveryOptions } from './options.js';
import { EtcdRegistrar } from './registrar.js';

/** Discovers nodes through etcd. Each node keeps a key alive under a lease. */
export function etcdDiscovery(options: EtcdDiscoveryOptions = {}): Discovery {
  const endpoints = endpointsOf(options);
  const name = `etcd at ${endpoints.join(', ')}${viaProxy(...endpoints.map(etcdUrl))}`;
  const where = `the prefix ${options.prefix ?? defaultPrefix} of ${name}`;
  checkCredentials(endpoints, options);
  const namingAdvice = options.prefix === undefined ? nameIt : undefined;
  return registryDiscovery(new EtcdBackend(endpoints, options), { ...options, name, where, removal, namingAdvice });
}

const defaultPrefix = '/raft/default/';
const nameIt = `give etcdDiscovery a prefix. A cluster that has run without one keeps prefix: '${defaultPrefix}'`;
const removal = 'a key in etcd expires with its lease, or at once with `etcdctl del`';
const advice = 'check that the other nodes are running, and use the same prefix and etcd cluster';

type ClusterRecord = NonNullable<RegistryBackend['bootstrapRecord']>;

class EtcdBackend implements RegistryBackend {
  readonly bootstrapRecord: ClusterRecord;
  readonly #connection: Connection;
  readonly #registrar: EtcdRegistrar;
  readonly #keeper: RegistrationKeeper;
  readonly #prefix: string;
  readonly #options: EtcdDiscoveryOptions;
  /** The bootstrap record that this member has written, and writes again if etcd loses it. */
  #recorded: { readonly key: string; readonly uuid: string } | undefined;

  constructor(endpoints: readonly string[], options: EtcdDiscoveryOptions) {
    const ttlSeconds = Math.max(1, Math.round((options.ttlMs ?? 60_000) / 1_000));
    this.#options = options;
    this.#prefix = options.prefix ?? defaultPrefix;
    this.#connection = new Connection(endpoints, options);
    this.#registrar = new EtcdRegistrar({ endpoints, prefix: this.#prefix, ttlSeconds }, options);
    this.#keeper = new RegistrationKeeper(this.#registrar, {
      name: 'etcd',
      ttlMs: ttlSeconds * 1_000,
      logger: options.logger,
    });
    this.bootstrapRecord = this.#recordOf('default');
  }

  put(self: DiscoveredNode, signal: AbortSignal): Promise<void> {
    return this.#keeper.put(self, signal);
  }

  remove(signal: AbortSignal): Promise<void> {
    return this.#keeper.remove(signal);
  }

  async view(signal: AbortSignal, after?: string): Promise<RegistryView> {
    if (after !== undefined) await this.#change(after, signal);
    const { kvs, header } = await this.#connection
      .call((client) => client.getAll().prefix(this.#prefix).exec())
      .catch((error: unknown) => {
        // etcd may come back without the registration.
        void this.#keeper.check();
        throw error;
      });
    // A response can lack the header, although the types do not say so.
    if ((header as typeof header | null) === null) throw new Error('its response has no revision');
    // The prefix `/raft/orders` also lists the registrations under `/raft/orders-eu`.
    const nodes = kvs.flatMap(({ key, value }) => {
      const node = nodeIn(value);
      return node !== null && key.toString() === this.#prefix + node.id ? [node] : [];
    });
    const { self } = this.#keeper;
    if (self !== undefined && !kvs.some((entry) => this.#registrar.isOwn(self, entry))) await this.#keeper.check();
    const recorded = this.#recorded;
    if (recorded !== undefined && !kvs.some(({ key }) => key.toString() === recorded.key)) {
      // The next view repeats a write that fails.
      await this.#record(recorded.key, recorded.uuid).catch(() => {});
    }
    return { nodes, position: header.revision, advice };
  }

  async close(): Promise<void> {
    this.#keeper.close();
    this.#registrar.close();
    this.#connection.close();
  }

  #recordOf(clusterId: string): ClusterRecord {
    // The key lies within the prefix, so that it needs no other permission. No node id has an `@`.
    const key = `${this.#prefix}@${clusterId}`;
    return {
      name: `the key ${key} in etcd`,
      read: () => this.#connection.call((client) => client.get(key).string()),
      write: (uuid) => this.#record(key, uuid),
      of: (other) => this.#recordOf(other),
    };
  }

  async #record(key: string, uuid: string): Promise<void> {
    await this.#connection.call((client) => client.put(key).value(uuid).exec());
    this.#recorded = { key, uuid };
  }

  /** Waits for a change after `revision`, or for the next refresh. A failed watch counts as a change. */
  async #change(revision: string, signal: AbortSignal): Promise<void> {
    const { refreshIntervalMs = 30_000, watch = true } = this.#options;
    if (!watch) return pause(refreshIntervalMs, signal);
    const changed = new AbortController();
    const done = (): void => changed.abort();
    const next = String(BigInt(revision) + 1n);
    const { client } = this.#connection;
    const watcher = client.watch().prefix(this.#prefix).startRevision(next).watcher();
    for (const event of ['put', 'delete', 'error', 'end', 'disconnected'] as const) watcher.on(event as 'put', done);
    // All watches of a client share one stream, which keeps the token that it was opened with.
    watcher.once('error', () => this.#connection.replace(client));
    await pause(refreshIntervalMs, AbortSignal.any([signal, changed.signal]));
    // Not awaited: cancelling a watch that etcd has already ended never resolves.
    void watcher.cancel().catch(() => {});
  }
}

function nodeIn(value: Buffer): DiscoveredNode | null {
  try {
    const { id, address, port, metadata } = JSON.parse(value.toString()) as Partial<DiscoveredNode>;
    return registration(id, address, port, metadata);
  } catch {
    return null;
  }
}
