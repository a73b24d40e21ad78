import type { KvLimits } from '../store/limits.js';
import type { KvRecord } from '../store/record.js';
import { portableLength } from '../store/value.js';
import { Refusal } from './refusal.js';

export type WorkLimits = Pick<KvLimits, 'maxKeysVisited' | 'maxBytesTouched'>;

/** The work of one slice, in units of about a microsecond: a visit of a key, or this many bytes. */
const unitsPerSlice = 4_000;
const bytesPerUnit = 128;

/**
 * Counts the work of one request. It decides a command's result, so it counts only what follows from the replicated
 * state, and never time or memory.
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

  /** Adds work that has no limit of its own, and returns whether it is time to pause. */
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
