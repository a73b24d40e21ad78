import type { DiscoveredNode } from '@raft/core';
import type { Registrar, Renewal } from '@raft/core/discovery';
import { castGrpcError, type Etcd3, EtcdLeaseInvalidError, type IKeyValue, isRecoverableError } from 'etcd3';
import { Connection } from './connection.js';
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
  readonly #attemptMs: number;
  #current = 0;
  #lease = noLease;
  /** The revision of this process's key; 0 once another process has replaced it. */
  #revision = 0n;
  /** Outlasts a repair that fails after it has got a new lease. */
  #hasLostLease = false;

  constructor(place: Place, options: EtcdDiscoveryOptions) {
    this.#place = place;
    this.#attemptMs = (options.timeoutMs ?? 10_000) / place.endpoints.length;
    this.#connections = place.endpoints.map((url) => new Connection([url], { ...options, timeoutMs: this.#attemptMs }));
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
    if (this.#lease === noLease) return;
    await this.#call((client) => client.leaseClient.leaseRevoke({ ID: this.#lease })).catch((error: unknown) => {
      if (!(error instanceof EtcdLeaseInvalidError)) throw error;
    });
    this.#lease = noLease;
  }

  close(): void {
    for (const connection of this.#connections) connection.close();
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
      if (await this.#call((client) => keepAlive(client, this.#lease, this.#attemptMs))) return;
      this.#hasLostLease = true;
    }
    this.#lease = (await this.#call((client) => client.leaseClient.leaseGrant({ TTL: this.#place.ttlSeconds }))).ID;
  }

  async #call<T>(request: (client: Etcd3) => Promise<T>): Promise<T> {
    for (let left = this.#connections.length; ; left--) {
      const connection = this.#connections[this.#current]!;
      try {
        return await connection.call(request);
      } catch (error) {
        // Whatever was wrong with the token or the endpoint, the next attempt has new ones.
        connection.replace(connection.client);
        this.#current = (this.#current + 1) % this.#connections.length;
        if (left <= 1 || !(error instanceof Error && isRecoverableError(error))) throw error;
      }
    }
  }
}

/** Renews a lease once, and resolves with whether it exists. A stream keeps its first token, so each renewal opens one. */
async function keepAlive(client: Etcd3, lease: string, timeoutMs: number): Promise<boolean> {
  const stream = await client.leaseClient.leaseKeepAlive({ deadline: Date.now() + timeoutMs });
  return new Promise<boolean>((resolve, reject) => {
    stream.on('data', ({ TTL }) => resolve(Number(TTL) > 0));
    stream.on('error', (error) => reject(castGrpcError(error)));
    // `end` can precede the error of a failed call.
    stream.on('end', () => setImmediate(() => reject(new Error('etcd did not respond to the renewal of a lease'))));
    stream.write({ ID: lease });
  }).finally(() => stream.end());
}
