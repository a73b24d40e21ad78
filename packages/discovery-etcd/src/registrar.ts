import { randomInt } from 'node:crypto';
import type { DiscoveredNode } from '@raft/core';
import type { Registrar, Renewal } from '@raft/core/discovery';
import {
  type Etcd3,
  EtcdAuthenticationFailedError,
  EtcdLeaseInvalidError,
  type IKeyValue,
  isRecoverableError,
} from 'etcd3';
import { Connection } from './connection.js';
import { LeaseStream } from './lease-stream.js';
import type { EtcdDiscoveryOptions } from './options.js';

interface Place {
  readonly endpoints: readonly string[];
  readonly prefix: string;
  readonly ttlSeconds: number;
}

/** etcd's id for "no lease". */
const noLease = '0';

/**
 * Keeps a key under a lease. The library's own renewal is not used: since 3.4.42, 3.5.28 and 3.6.9, etcd checks the token
 * at each renewal, and the library retries with an expired one until the lease is gone.
 */
export class EtcdRegistrar implements Registrar {
  readonly #place: Place;
  /** One per endpoint. Requests stay with the one that responds, so that a silent one delays only one renewal. */
  readonly #connections: readonly Connection[];
  /** Likewise for `#stream` alone, because another request that fails ends its connection. */
  readonly #streamConnections: readonly Connection[];
  readonly #stream: LeaseStream;
  #current = 0;
  #lease = noLease;
  /** The revision of this process's key; 0 once another process has replaced it. */
  #revision = 0n;
  /** Outlasts a repair that fails after it has got a new lease. */
  #hasLostLease = false;

  constructor(place: Place, options: EtcdDiscoveryOptions) {
    this.#place = place;
    const timeoutMs = (options.timeoutMs ?? 10_000) / place.endpoints.length;
    const connect = (): Connection[] => place.endpoints.map((url) => new Connection([url], { ...options, timeoutMs }));
    this.#connections = connect();
    this.#streamConnections = connect();
    this.#stream = new LeaseStream(timeoutMs);
  }

  isOwn(self: DiscoveredNode, { key, value, lease }: IKeyValue): boolean {
    const isSame = key.toString() === this.#keyOf(self) && value.toString() === JSON.stringify(self);
    return isSame && lease === this.#lease;
  }

  async write(self: DiscoveredNode, signal: AbortSignal): Promise<void> {
    await this.#holdLease();
    signal.throwIfAborted();
    const { header } = await this.#call((client) => this.#put(client, self).exec());
    this.#wroteAt(header.revision);
  }

  async renew(self: DiscoveredNode, signal: AbortSignal): Promise<Renewal> {
    const key = this.#keyOf(self);
    await this.#holdLease();
    signal.throwIfAborted();
    const [found] = (await this.#call((client) => client.get(key).exec())).kvs;
    // A key from a restored backup is older than this process's own, and one without a lease has no process behind it.
    const isNewer = found !== undefined && found.lease !== noLease && BigInt(found.mod_revision) > this.#revision;
    if (found !== undefined && this.isOwn(self, found)) {
      this.#wroteAt(found.mod_revision);
      return { state: 'renewed' };
    }
    if (isNewer && found.lease !== this.#lease) {
      this.#wroteAt('0');
      return { state: 'replaced' };
    }
    signal.throwIfAborted();
    const { succeeded, header } = await this.#call((client) =>
      client
        .if(key, 'Mod', '==', found?.mod_revision ?? 0)
        .then(this.#put(client, self))
        .commit(),
    );
    if (!succeeded) throw new Error(`the key ${key} changed while it was being restored`);
    const change = found === undefined ? 'its key was deleted' : 'its key was overwritten';
    const cause = this.#hasLostLease ? 'its lease expired, was revoked, or is unknown to etcd' : change;
    this.#wroteAt(header.revision);
    return { state: 'restored', cause };
  }

  /** Revokes the lease, which leaves the key alone if another process has written it since. */
  async erase(): Promise<void> {
    this.#stream.close();
    if (this.#lease === noLease) return;
    await this.#call((client) => client.leaseClient.leaseRevoke({ ID: this.#lease })).catch((error: unknown) => {
      if (!(error instanceof EtcdLeaseInvalidError)) throw error;
    });
    this.#lease = noLease;
  }

  close(): void {
    this.#stream.close();
    for (const connection of [...this.#connections, ...this.#streamConnections]) connection.close();
  }

  #keyOf({ id }: DiscoveredNode): string {
    return this.#place.prefix + id;
  }

  #put(client: Etcd3, self: DiscoveredNode): ReturnType<Etcd3['put']> {
    return client.put(this.#keyOf(self)).value(JSON.stringify(self)).lease(this.#lease);
  }

  #wroteAt(revision: string): void {
    this.#revision = BigInt(revision);
    this.#hasLostLease = false;
  }

  /** Renews the lease, or gets a new one. */
  async #holdLease(): Promise<void> {
    if (this.#lease !== noLease) {
      if (await this.#renewLease()) return;
      this.#hasLostLease = true;
    }
    // An id of etcd's choice has 63 bits, which the library rounds if the application has unset protobufjs's `util.Long`.
    const request = () => ({ TTL: this.#place.ttlSeconds, ID: String(randomInt(1, 2 ** 48)) });
    this.#lease = (await this.#call((client) => client.leaseClient.leaseGrant(request()))).ID;
    // The stream is opened now, while the credentials are known to work. If that fails, the next renewal opens it.
    await this.#renewLease().catch(() => {});
  }

  #renewLease(): Promise<boolean> {
    return this.#call((client) => this.#stream.renew(client, this.#lease), this.#streamConnections);
  }

  async #call<T>(request: (client: Etcd3) => Promise<T>, connections = this.#connections): Promise<T> {
    for (let left = connections.length; ; left--) {
      const connection = connections[this.#current]!;
      try {
        return await connection.call(request);
      } catch (error) {
        // Whatever was wrong with the token or the endpoint, the next attempt has new ones.
        connection.replace(connection.client);
        const isRecoverable = error instanceof Error && isRecoverableError(error);
        // A rejected password is rejected everywhere, and a change of endpoint would end the stream of renewals.
        if (!(error instanceof EtcdAuthenticationFailedError)) this.#current = (this.#current + 1) % connections.length;
        if (left <= 1 || !isRecoverable) throw error;
      }
    }
  }
}
