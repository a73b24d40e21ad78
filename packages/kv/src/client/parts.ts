/**
 * Splits a request that is too large into smaller ones, by trial and error. A client cannot compute the size that fits,
 * because the map's limits can change, and a restricted user may not read them.
 */

import { RaftError } from '@raft/base';

/** Whether the request had no effect, and a smaller one may succeed. */
export function isTooLarge(error: unknown): boolean {
  if (!(error instanceof RaftError) || error.indeterminate) return false;
  return error.code === 'RAFT_LIMIT_EXCEEDED' || error.code === 'RAFT_COMMAND_TOO_LARGE';
}

/** The number of items per request. It halves at a rejection, and recovers slowly, since items differ in size. */
export class PartSize {
  #max: number;
  #size: number;
  #wasRejected = false;

  constructor(max: number) {
    this.#max = max;
    this.#size = max;
  }

  /** Changes the largest size. It applies at once, except that growth stays slow once a request has been rejected. */
  resize(max: number): void {
    this.#max = max;
    this.#size = this.#wasRejected ? Math.min(this.#size, max) : max;
  }

  /** Repeats `request` with smaller sizes until it fits. Throws if a single item does not. */
  async fit<T>(request: (size: number) => Promise<T>): Promise<T> {
    for (;;) {
      try {
        const result = await request(this.#size);
        this.#size = Math.min(this.#max, Math.ceil(this.#size * 1.05));
        return result;
      } catch (error) {
        if (this.#size === 1 || !isTooLarge(error)) throw error;
        this.#wasRejected = true;
        this.#size = Math.ceil(this.#size / 2);
      }
    }
  }
}

/** Writes all items in order: in one call of `write` if they fit, and otherwise in several. */
export async function writeInParts<T>(items: readonly T[], write: (part: T[]) => Promise<unknown>): Promise<void> {
  const parts = new PartSize(items.length);
  for (let done = 0; done < items.length;) {
    done += await parts.fit((size) => write(items.slice(done, done + size)).then(() => size));
  }
}

/** By default, a node or client rejects calls beyond this many pending ones. */
export const maxPendingCalls = 100_000;
const callsPerWave = 5_000;

/**
 * Passes `items` to `send`, which makes one concurrent call per item. Up to `maxPendingCalls` items are sent at once,
 * so that later calls cannot overtake them. A longer list is sent in batches (waves), each after the previous one has
 * settled.
 */
export async function inWaves<T, R>(items: readonly T[], send: (wave: readonly T[]) => Promise<R[]>): Promise<R[]> {
  if (items.length <= maxPendingCalls) return send(items);
  const results: R[] = [];
  for (let at = 0; at < items.length; at += callsPerWave) {
    results.push(...(await send(items.slice(at, at + callsPerWave))));
  }
  return results;
}
