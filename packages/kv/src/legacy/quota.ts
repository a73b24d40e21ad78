import { Refusal } from '../engine/refusal.js';
import { leaseOverheadBytes, type Quota, type QuotaParts } from '../quota.js';
import { namespaceLength, recipesPrefix } from '../recipes/layout.js';
import { type KvRecord, recordOverheadBytes } from '../store/record.js';

const jobOverheadBytes = 200;
const reserve = { share: 1 / 16, leastBytes: 1024 * 1024 };
const briefErrorLength = 100;

/** Matches the keys of recipes other than rate limits. The capture group matches job keys, which count as data. */
const recipeKey = /^(?!rate\/)(queue\/[^/]*\/(?:jobs|grouped|delayed|dead|meta|results)\/)?/;

/**
 * The quota rules of application version 3, which count the map's size themselves instead of using `Account`. Writes
 * for jobs that were already pushed, such as claims and failure records, are exempt from the quota. Nothing limits how
 * far those writes together can take the map above it.
 */
export class Version3Quota implements Quota {
  readonly needsEviction = false;
  readonly isOverfull = false;
  readonly exceedsResultBudget = false;
  readonly claimsLeft = Number.POSITIVE_INFINITY;
  readonly #parts: QuotaParts;
  #data = 0;
  #recipes = 0;
  /**
   * The sizes that the current command may reach even in a full map: those from before the command, plus what
   * `forAcceptedJobs` has exempted. `bytes` is for the whole map, and `data` for ordinary keys, jobs and rate limits.
   */
  #allowed = { bytes: 0, data: 0 };

  constructor(parts: QuotaParts) {
    this.#parts = parts;
  }

  get bytes(): number {
    return this.#data + this.#recipes + this.#parts.store.leases.granted * leaseOverheadBytes;
  }

  get countedBytes(): number {
    return this.bytes;
  }

  replaced(key: string, previous: KvRecord | undefined, record: KvRecord | undefined): void {
    const growth = sizeOf(record) - sizeOf(previous);
    const at = namespaceLength(key);
    const match = at < 0 ? null : recipeKey.exec(key.slice(at + recipesPrefix.length));
    if (match === null) this.#data += growth;
    else if (match[1] === undefined) this.#recipes += growth;
    else this.#data += growth + jobOverheadBytes * (Number(record !== undefined) - Number(previous !== undefined));
  }

  begin(): void {
    this.#allowed = { bytes: this.bytes, data: this.#data };
  }

  admit(): void {
    const { quotaBytes } = this.#parts.settings;
    const { bytes, data } = this.#allowed;
    if (this.bytes <= Math.max(quotaBytes, bytes)) return;
    const hasReserve = this.bytes - this.#data <= Math.max(reserve.leastBytes, quotaBytes * reserve.share);
    if (this.#data > data || !hasReserve) throw new Refusal({ kind: 'quotaExceeded', bytes, quotaBytes });
  }

  forAcceptedJobs<T>(step: () => T): T {
    const bytes = this.bytes;
    const data = this.#data;
    const result = step();
    this.#allowed.bytes += Math.max(0, this.bytes - bytes);
    this.#allowed.data += Math.max(0, this.#data - data);
    return result;
  }

  hasRoomForResult(value: string): boolean {
    return this.bytes + value.length <= this.#parts.settings.quotaBytes;
  }

  openJobReserve(): void {}

  hasRoomForData(): boolean {
    return false;
  }

  hasRoomForWaiter(): boolean {
    return true;
  }

  keptOf(what: 'error' | 'note' | 'worker', text: string): string | undefined {
    if (what === 'worker' || this.bytes <= this.#parts.settings.quotaBytes) return text;
    return what === 'error' ? text.slice(0, briefErrorLength) : undefined;
  }
}

function sizeOf(record: KvRecord | undefined): number {
  if (record === undefined) return 0;
  return record.bytes + recordOverheadBytes + (record.lease === '' ? 0 : leaseOverheadBytes);
}
