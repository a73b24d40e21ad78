import { setTimeout as delay } from 'node:timers/promises';
import { type CallOptions, type Clock, isIndeterminate, isRetryable, RaftError, systemClock } from '@raft/base';
import { pause } from '@raft/base/helpers';
import { detached, type Holdings } from '@raft/base/internal';
import type { KvPage } from '../types.js';
import { applyOnce, type KvNode, query } from './node.js';
import { pagesOf } from './pages.js';
import { RetryDelays } from './retry-delays.js';

/** How long a caller that has given up, or a stop of the node, waits for a revocation. */
export const leaveWithinMs = 1_000;

export interface LeaseHost {
  readonly node: KvNode;
  readonly client: { readonly clock: Clock; readonly holdings: Holdings };
}

/**
 * A command that may have granted a lease, but whose response was lost. If it was applied, a key under `prefix` is
 * attached to that lease, and the `request` field of the key's value is `id`.
 */
interface LostRequest {
  readonly id: string;
  /** The prefix of the key that the command appends, including the client's namespace. */
  readonly prefix: string;
  readonly error: RaftError;
}

const emptyTxn = { type: 'txn', then: [] } as const;
const active = new WeakMap<KvNode, AbandonedLeases>();

/**
 * Whether a failed request should be retried: the error is retryable or its outcome unknown, and the node still runs.
 */
export function isUnanswered(error: unknown): boolean {
  return (isRetryable(error) || isIndeterminate(error)) && RaftError.from(error).code !== 'RAFT_STOPPED';
}

/**
 * Revokes the leases that no caller wants any more, as soon as the cluster responds. Their keys would otherwise block
 * others for a whole TTL. During an outage it has one pending request, however many leases there are.
 */
export class AbandonedLeases {
  readonly #node: KvNode;
  readonly #leases = new Set<string>();
  readonly #requests = new Set<LostRequest>();
  readonly #ended = new AbortController();
  readonly #call: CallOptions = { signal: this.#ended.signal };

  private constructor(node: KvNode) {
    this.#node = node;
  }

  /**
   * Schedules a revocation. `item` is the id of the lease, or a command with a lost response that may have granted one.
   */
  static add({ node, client }: LeaseHost, item: string | LostRequest): void {
    const root = node.inNamespace?.of ?? node;
    const abandoned = active.get(root) ?? new AbandonedLeases(root);
    if (typeof item === 'string') abandoned.#leases.add(item);
    else abandoned.#requests.add(item);
    if (!active.has(root)) void detached(() => abandoned.#run(client));
  }

  async #run({ clock, holdings }: LeaseHost['client']): Promise<void> {
    active.set(this.#node, this);
    const { signal } = this.#ended;
    const end = (): void => this.#ended.abort();
    const interrupt = (): void => {
      const timer = clock.setTimer(end, leaveWithinMs);
      signal.addEventListener('abort', () => timer.cancel());
    };
    const forget = holdings.add({ interrupt, isUnused: () => true, release: async () => end(), abandon: end });
    const delays = new RetryDelays(clock);
    while (!signal.aborted && this.#leases.size + this.#requests.size > 0) {
      try {
        await this.#sweep();
      } catch (error) {
        if (signal.aborted || !isUnanswered(error)) break;
        await pauseInBackground(clock, delays.nextMs(error));
      }
    }
    active.delete(this.#node);
    end();
    forget();
  }

  async #sweep(): Promise<void> {
    // The empty transaction below serves as a barrier: it waits until the cluster responds and, unlike a read, also for
    // earlier commands.
    const requests = [...this.#requests];
    await applyOnce(this.#node, emptyTxn, this.#call);
    const byPrefix = new Map<string, LostRequest[]>();
    for (const request of requests) {
      if (!byPrefix.has(request.prefix)) byPrefix.set(request.prefix, []);
      byPrefix.get(request.prefix)!.push(request);
    }
    await all([...byPrefix].map(([prefix, lost]) => this.#find(prefix, lost)));
    await all([...this.#leases].map((lease) => this.#revoke(lease)));
  }

  async #find(prefix: string, requests: readonly LostRequest[]): Promise<void> {
    await Promise.allSettled(requests.map((request) => this.#cancel(request)));
    const ids = new Set(requests.map(({ id }) => id));
    const read = async (range: { prefix: string }): Promise<KvPage> =>
      (await query<KvPage>(this.#node, { type: 'range', ...range }, this.#call)).value;
    try {
      for await (const { entries } of pagesOf({ prefix }, read)) {
        for (const { value, lease } of entries) {
          if (lease !== undefined && ids.has(Object(value).request)) this.#leases.add(lease);
        }
      }
    } catch (error) {
      if (isUnanswered(error)) throw error;
    }
    for (const request of requests) this.#requests.delete(request);
  }

  /**
   * Prevents a lost command from being applied later, for example after another member has delayed it. Sends an empty
   * transaction with the same session and sequence number, which is rejected if the lost command was applied first.
   */
  async #cancel({ error }: LostRequest): Promise<void> {
    const { session: id, sequence } = error.details;
    if (typeof id !== 'string' || typeof sequence !== 'number') return;
    await applyOnce(this.#node, emptyTxn, { session: { id, sequence }, ...this.#call });
  }

  async #revoke(lease: string): Promise<void> {
    try {
      await applyOnce(this.#node, { type: 'revoke', lease }, this.#call);
    } catch (error) {
      if (isUnanswered(error)) throw error;
    }
    this.#leases.delete(lease);
  }
}

/**
 * Like `Promise.all`, but throws only after every request has settled, so that a retry cannot overlap with one of them.
 */
async function all(requests: readonly Promise<void>[]): Promise<void> {
  await Promise.allSettled(requests);
  await Promise.all(requests);
}

/**
 * Waits for `delayMs` without keeping the process alive, so that a script can exit while its cluster is unreachable.
 */
function pauseInBackground(clock: Clock, delayMs: number): Promise<void> {
  // Compare `now` and not the clocks: the clock of `joinCluster` is another object, but also uses the system's time.
  if (clock.now === systemClock.now) return delay(delayMs, undefined, { ref: false });
  return pause(delayMs, undefined, clock);
}
