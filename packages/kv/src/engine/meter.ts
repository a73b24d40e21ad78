import type { KvLimits } from '../store/limits.js';
import type { KvRecord } from '../store/record.js';
import { portableLength } from '../store/value.js';
import { Refusal } from './refusal.js';

export type WorkLimits = Pick<KvLimits, 'maxKeysVisited' | 'maxBytesTouched'>;

/**
 * How much work a query does before it yields to the event loop. A unit takes about a microsecond, and stands for
 * visiting one key or processing `bytesPerUnit` bytes.
 */
const unitsPerSlice = 4_000;
const bytesPerUnit = 128;

/**
 * Counts the keys and bytes that one request processes, and rejects the request when it exceeds the work limits. All
 * members must reject the same commands, so the count depends only on replicated state, never on measured time or
 * memory.
 */
export class Meter {
  #keys = 0;
  #bytes = 0;
  #largest = 0;
  #units = 0;

  /**
   * `limits` is null for the entries of application versions 1 and 2, which had no limits and must replay as they ran.
   */
  constructor(readonly limits: WorkLimits | null) {}

  visit(keys = 1): void {
    this.#keys += keys;
    this.#units += keys;
    if (this.limits !== null && this.#keys > this.limits.maxKeysVisited) throw this.exceeded('maxKeysVisited');
  }

  /** Counts bytes that are compared or parsed. */
  touch(bytes: number): void {
    this.#units += bytes / bytesPerUnit;
    this.produce(bytes);
  }

  /**
   * Counts bytes that are returned without parsing. The largest value does not count towards the limit, so that any
   * value that could be written can also be read.
   */
  produce(bytes: number): void {
    this.#bytes += bytes;
    this.#largest = Math.max(this.#largest, bytes);
    if (this.limits !== null && this.#bytes - this.#largest > this.limits.maxBytesTouched) {
      throw this.exceeded('maxBytesTouched');
    }
  }

  exceeded(limit: keyof WorkLimits): Refusal {
    return new Refusal({ kind: 'limitExceeded', limit, max: this.limits![limit] });
  }

  /**
   * Records work that does not count towards the limits, and returns whether a query should now yield to the event
   * loop.
   */
  pauses(units = 0, bytes = 0): boolean {
    this.#units += units + bytes / bytesPerUnit;
    if (this.#units < unitsPerSlice) return false;
    this.#units = 0;
    return true;
  }

  /**
   * The length of a value, for the limits on pages and results. Application version 2 counted bytes as their base64.
   */
  lengthOf({ text }: KvRecord): number {
    return this.limits === null ? portableLength(text) : text.length;
  }
}
