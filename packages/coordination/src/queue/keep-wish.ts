import { detached } from '@raft/core/internal';
import { keepWishKey } from '@raft/kv/internal';
import type { QueueApi } from './api.js';

const leastIntervalMs = 1_000;

/**
 * Tells the map the `keepResultsMs` of a queue object that pushes. It is a key, and no field of the push, because a
 * cluster that is being upgraded would reject such a field. The key expires, so that an unused queue leaves nothing.
 */
export class KeepWish {
  readonly #api: QueueApi;
  readonly #keepMs: number;
  #nextAt = Number.NEGATIVE_INFINITY;

  constructor(api: QueueApi, keepMs: number) {
    this.#api = api;
    this.#keepMs = keepMs;
  }

  /** Call before a push. The key then lasts for at least `keepMs`. */
  renew(): void {
    const { kv, prefix } = this.#api;
    const now = kv.clock.now();
    if (now < this.#nextAt) return;
    const intervalMs = Math.max(leastIntervalMs, Math.ceil(this.#keepMs / 8));
    this.#nextAt = now + intervalMs;
    detached(() => kv.set(prefix + keepWishKey, this.#keepMs, { ttlMs: this.#keepMs + intervalMs })).catch(() => {
      // The push meets the same outage or full map, and reports it.
      this.#nextAt = Number.NEGATIVE_INFINITY;
    });
  }
}
