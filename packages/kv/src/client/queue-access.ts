import type { CallOptions, Clock, ReadOptions, ReadResult } from '@raft/core';
import type { KvQueueQuery } from '../recipes/queue/types.js';
import { type KvNode, query } from './node.js';
import { type Renewal, type RenewalOrder, renewLease } from './renewal.js';

interface Client {
  readonly clock: Clock;
  keepAlive(lease: string, options: CallOptions): Promise<void>;
}

/**
 * What the queues of `@raft/coordination` need of a client beyond its public methods.
 * @internal
 */
export class QueueAccess {
  readonly #node: KvNode;
  readonly #client: Client;

  constructor(node: KvNode, client: Client) {
    this.#node = node;
    this.#client = client;
  }

  /** `A` is asserted by the caller. */
  read<A>(asked: KvQueueQuery, options?: ReadOptions): Promise<ReadResult<A>> {
    return query<A>(this.#node, { type: 'queue', ...asked }, options);
  }

  /** Gives the function that renews a lease as `grant` does, for one that a claim has made. */
  async renewals(ttlMs: number): Promise<(order: RenewalOrder) => Renewal> {
    const [{ renewer }, client] = [this.#node, this.#client];
    await renewer?.prepare(ttlMs);
    return (order) =>
      renewer?.start(order) ??
      renewLease(order, { clock: client.clock, keepAlive: (call) => client.keepAlive(order.id, call) });
  }
}
