/**
 * The map's memory accounting, and the only place that decides what fits. Its numbers decide the results of commands,
 * so they must be equal in every release that has application version 4 or later.
 */
import { Refusal } from './engine/refusal.js';
import { asciiLength } from './store/byte-keys.js';
import { type KvRecord, recordOverheadBytes } from './store/record.js';

/** The heap overhead of a lease, and of each key attached to one. */
export const leaseOverheadBytes = 250;
/** The heap overhead of a key in `Store.byBytes`. */
const byteIndexOverheadBytes = 40;

/** How far locks may exceed the quota. The other recipes get half as much. */
const reserve = { share: 1 / 16, leastBytes: 1024 * 1024 };
/**
 * How far running jobs may take the map above its quota. A job that pushes three others needs more room than it frees,
 * so without this a full pipeline could never drain. Progress may use only half of it.
 */
const jobReserve = { share: 1 / 32, leastBytes: 256 * 1024 };
/** The memory budget for the job results of all queues together, except those that a retention keeps. */
const resultBudget = { share: 1 / 8, leastBytes: 2 * 1024 * 1024 };
/**
 * Long errors and worker names are truncated once the map exceeds this share of its quota, so that they never fill it.
 */
const detailsShare = 3 / 4;
/** From application version 6: the budget beside the quota for `Account.longErrors`. */
const longErrorBudget = { share: 1 / 8, leastBytes: 1024 * 1024 };
/**
 * An upper bound on `Account.deliveries`, as a fraction of the quota. Jobs that fit the quota never exceed it, unless
 * their keys were edited by hand.
 */
const maxDeliveriesShare = 5 / 4;
/** A full map truncates a job's error to this length once `Account.deliveries` exceeds `reserve`. */
const briefErrorBytes = 32;
/** The budget for the claims of all queues while the map is full, and about what one claim takes. */
const claimBudget = { share: 1 / 8, leastBytes: 4 * 1024 * 1024, bytesEach: 500 };

/** The result of a logged command, so its text must never change. That includes the path of the manual. */
export function quotaRejection(
  bytes: number,
  quotaBytes: number,
): { code: string; problem: string; bytes: number; quotaBytes: number } {
  const problem = `the map has ${bytes} bytes, and the write would take it beyond its quota of ${quotaBytes}; nothing was changed. Delete keys, or see docs/limits.md#the-quota`;
  return { code: 'QUOTA_EXCEEDED', problem, bytes, quotaBytes };
}

/** How much more of the heap a key needs with its new record than with the previous one. */
export function growthOf(key: string, previous: KvRecord | undefined, record: KvRecord | undefined): number {
  const added = Number(record !== undefined) - Number(previous !== undefined);
  return sizeOf(record) - sizeOf(previous) + (added === 0 ? 0 : added * keyOverheadOf(key));
}

function sizeOf(record: KvRecord | undefined): number {
  return record === undefined ? 0 : record.bytes + (record.lease === '' ? 0 : leaseOverheadBytes);
}

export function keyOverheadOf(key: string): number {
  return recordOverheadBytes + (asciiLength(key) < 0 ? 0 : byteIndexOverheadBytes + Buffer.byteLength(key));
}

/** The size of the map, split by how each part is treated when the map is full. Derived from replicated state only. */
export class Account {
  /** Keys, jobs, rate windows and users. They do not grow beyond the quota. */
  data = 0;
  /** Locks, elections and cron. They have a reserve, since a program may need them before it can delete anything. */
  locks = 0;
  /** Counters, idle workers and queues without jobs. Their reserve is separate, so that they cannot starve locks. */
  recipes = 0;
  /** The results of finished jobs. They are evicted to make room. */
  results = 0;
  /** The part of `results` that belongs to queues with a retention for completed jobs. */
  retained = 0;
  /**
   * From application version 5: the bytes of claims and failure records beyond the space reserved when their jobs were
   * pushed. The quota never rejects these bytes; `keptOf` and `claimsLeft` bound them. From version 6 they do not count
   * towards the quota.
   */
  deliveries = 0;
  /** From application version 5: the number of jobs that workers hold. */
  activeJobs = 0;
  /** From application version 6: the bytes of `data` that job errors take beyond the space reserved at the push. */
  longErrors = 0;
  /** From application version 6: the bytes of `data` that jobs take, excluding `longErrors`. */
  jobs = 0;
}

/**
 * The baseline of the reserve for running jobs, from application version 5: the sizes at which the map reaches this
 * quota, or the sizes that it had when it was first found above it. It is replicated state.
 */
export type FullMark = readonly [quotaBytes: number, data: number, recipes: number];

export interface QuotaParts {
  readonly account: Account;
  fullMark?: FullMark | undefined;
  readonly settings: { readonly quotaBytes: number };
  readonly store: { readonly level: number; readonly leases: { readonly granted: number } };
}

/** The quota rules of one application version. */
export interface Quota {
  /** The size of the map. */
  readonly bytes: number;
  /** The part of `bytes` that can make the map reject a write. */
  readonly countedBytes: number;
  /** Whether `countedBytes` and the results together exceed the quota. */
  readonly isOverfull: boolean;
  /** Call before a command's first write. */
  begin(): void;
  /** Call after a command's last write. Throws a `Refusal` if the writes do not fit. */
  admit(): void;
  /** Runs a step on jobs that the map has accepted. A full map must still process them. */
  forAcceptedJobs<T>(step: () => T): T;
  /** Lets the current command use this share of the reserve for running jobs. */
  openJobReserve(share: number): void;
  /** Whether there is room for data that the map adds outside any command, such as a scheduled job. */
  hasRoomForData(bytes: number): boolean;
  /** Whether the current command must evict a result. */
  readonly needsEviction: boolean;
  /** Whether the results that no retention keeps are too large, however much room the map has. */
  readonly exceedsResultBudget: boolean;
  /** Whether a job's result can be kept. `value` is its stored form, and `bytes` the cost of its whole record. */
  hasRoomForResult(value: string, bytes: number): boolean;
  hasRoomForWaiter(bytes: number): boolean;
  /** How many more jobs workers may hold. */
  readonly claimsLeft: number;
  /** Truncates a job's error or worker name if the map is short of room. The push has already reserved `paidBytes`. */
  keptOf(what: 'error' | 'note' | 'worker', text: string, paidBytes: number, copies?: number): string | undefined;
}

export class MapQuota implements Quota {
  readonly #parts: QuotaParts;
  readonly #before = new Account();
  #jobReserveBytes = 0;

  constructor(parts: QuotaParts) {
    this.#parts = parts;
  }

  get bytes(): number {
    return this.#unevictableBytes() + this.#parts.account.results;
  }

  get countedBytes(): number {
    return this.#dataBytes() + this.#parts.account.recipes + this.#countedDeliveries() + this.#lockBytes();
  }

  get isOverfull(): boolean {
    return this.countedBytes + this.#parts.account.results > this.#parts.settings.quotaBytes;
  }

  begin(): void {
    const { account } = this.#parts;
    this.#jobReserveBytes = 0;
    this.#before.data = this.#dataBytes();
    this.#before.jobs = account.jobs;
    this.#before.locks = this.#lockBytes();
    this.#before.recipes = account.recipes;
    this.#before.results = account.results;
    this.#before.deliveries = this.#countedDeliveries();
    if (this.#parts.store.level >= 5) this.#mark();
  }

  admit(): void {
    const { account, settings } = this.#parts;
    const { data, locks, recipes, deliveries } = this.#before;
    const bytes = this.#countedBefore();
    if (this.countedBytes <= settings.quotaBytes + this.#jobReserveBytes) return;
    // Admit a command that does not grow the map. Bytes that `deliveries` frees do not count: new jobs could fill them,
    // fail in turn, and so grow the map without a bound.
    if (this.countedBytes - this.#countedDeliveries() <= bytes - deliveries) return;
    const locksFit = this.#lockBytes() <= locks || this.#fitsReserve(this.#lockBytes(), this.#budget(reserve));
    const othersFit =
      this.#dataBytes() <= data &&
      (account.recipes <= recipes || this.#fitsReserve(account.recipes, this.#budget(reserve) / 2));
    const fits = locksFit && (othersFit || this.#fitsJobReserve());
    if (!fits) throw new Refusal({ kind: 'quotaExceeded', bytes, quotaBytes: settings.quotaBytes });
  }

  /**
   * No exemption from the quota is needed: these writes are prepaid or count as `deliveries`. See `recipes/queue/cost.ts`.
   */
  forAcceptedJobs<T>(step: () => T): T {
    return step();
  }

  openJobReserve(share: number): void {
    const bytes = this.#budget(jobReserve);
    this.#jobReserveBytes = Math.max(this.#jobReserveBytes, share * bytes);
  }

  hasRoomForData(bytes: number): boolean {
    return this.countedBytes + bytes <= this.#parts.settings.quotaBytes;
  }

  /** A command that shrinks a full map evicts nothing, so the caller that waits for a job can still read its result. */
  get needsEviction(): boolean {
    const { account } = this.#parts;
    if (account.results === 0) return false;
    if (this.exceedsResultBudget) return true;
    return this.isOverfull && this.countedBytes + account.results > this.#countedBefore() + this.#before.results;
  }

  get exceedsResultBudget(): boolean {
    const { account, store } = this.#parts;
    return account.results - (store.level >= 5 ? account.retained : 0) > this.#budget(resultBudget);
  }

  hasRoomForResult(_value: string, bytes: number): boolean {
    const fits = this.countedBytes + bytes <= Math.max(this.#parts.settings.quotaBytes, this.#countedBefore());
    return fits && bytes <= this.#budget(resultBudget) / 2;
  }

  hasRoomForWaiter(bytes: number): boolean {
    return this.#fitsReserve(this.#parts.account.recipes, this.#budget(reserve) / 2 - bytes);
  }

  get claimsLeft(): number {
    const { account, settings, store } = this.#parts;
    if (store.level < 5 || this.#unevictableBytes() <= settings.quotaBytes) return Number.POSITIVE_INFINITY;
    const bytes = this.#budget(claimBudget);
    return Math.max(0, Math.floor(bytes / claimBudget.bytesEach) - account.activeJobs);
  }

  keptOf(what: string, text: string, paidBytes: number, copies = 1): string {
    const { account, settings, store } = this.#parts;
    const mapBytes = this.#unevictableBytes();
    // As JSON, a character takes up to six bytes.
    const textBytes = 6 * text.length * copies;
    const fitsBudget = store.level < 6 || account.longErrors + textBytes <= this.#budget(longErrorBudget);
    if (fitsBudget && mapBytes + textBytes <= settings.quotaBytes * detailsShare) return text;
    const isBrief = what === 'error' && account.deliveries > this.#budget(reserve) && mapBytes > settings.quotaBytes;
    const maxBytes = isBrief ? briefErrorBytes : paidBytes;
    let kept = text.slice(0, maxBytes);
    while (Buffer.byteLength(JSON.stringify(kept)) > maxBytes + 2 || /\p{Surrogate}$/u.test(kept))
      kept = kept.slice(0, -1);
    return kept;
  }

  /**
   * Updates `fullMark`. It is left unchanged while the map stays above the same quota, so that the reserve cannot be
   * used twice.
   */
  #mark(): void {
    const parts = this.#parts;
    const { quotaBytes } = parts.settings;
    const room = quotaBytes - this.countedBytes;
    if (room === Number.POSITIVE_INFINITY) parts.fullMark = undefined;
    else if (room >= 0 || parts.fullMark?.[0] !== quotaBytes)
      parts.fullMark = [quotaBytes, this.#dataBytes() + Math.max(0, room), parts.account.recipes];
  }

  /** Lets jobs finish in a map that is far above its quota, as after an upgrade or after the quota was lowered. */
  #fitsJobReserve(): boolean {
    const { account, fullMark } = this.#parts;
    const reserveBytes = Math.max(this.#jobReserveBytes, this.#roomOfBacklog());
    if (fullMark === undefined || reserveBytes === 0) return false;
    const [, data, recipes] = fullMark;
    const beyondOwnReserve = Math.max(0, account.recipes - recipes - this.#budget(reserve) / 2);
    return this.#dataBytes() - data + beyondOwnReserve <= reserveBytes;
  }

  /**
   * While jobs run, a write that pushes nothing may use some of the room that the backlog will free. Otherwise a backlog
   * that has filled the map could never drain if its handlers write.
   */
  #roomOfBacklog(): number {
    const { account, settings } = this.#parts;
    if (account.jobs > this.#before.jobs || this.countedBytes - account.jobs > settings.quotaBytes) return 0;
    return account.jobs > 0 && account.activeJobs > 0 ? this.#budget(jobReserve) / 2 : 0;
  }

  #dataBytes(): number {
    const { data, longErrors } = this.#parts.account;
    return data - Math.min(longErrors, Math.ceil(this.#budget(longErrorBudget)));
  }

  #countedDeliveries(): number {
    const { account, settings, store } = this.#parts;
    if (store.level < 6) return account.deliveries;
    return Math.max(0, account.deliveries - Math.ceil(settings.quotaBytes * maxDeliveriesShare));
  }

  #unevictableBytes(): number {
    const { data, recipes, deliveries } = this.#parts.account;
    return data + recipes + deliveries + this.#lockBytes();
  }

  #countedBefore(): number {
    const { data, locks, recipes, deliveries } = this.#before;
    return data + locks + recipes + deliveries;
  }

  #lockBytes(): number {
    return this.#parts.account.locks + this.#parts.store.leases.granted * leaseOverheadBytes;
  }

  #budget({ share, leastBytes }: typeof reserve): number {
    return Math.max(leastBytes, this.#parts.settings.quotaBytes * share);
  }

  /** A reserve stays available even if the map is far above its quota, as after the quota was lowered. */
  #fitsReserve(usedBytes: number, reserveBytes: number): boolean {
    return Math.min(usedBytes, this.countedBytes - this.#parts.settings.quotaBytes) <= reserveBytes;
  }
}
