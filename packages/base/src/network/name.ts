import type { LookupAddress, LookupOptions } from 'node:dns';
import type { Clock, Timer } from '../contracts/clock.js';
import type { Resolve } from './resolve.js';

/** How long a dial waits for a look-up, if the name has addresses from an earlier one. */
const patienceMs = 250;

/** How long a successful look-up counts as current. */
const recentMs = 1_000;

export interface NameParts {
  readonly clock: Pick<Clock, 'now' | 'setTimer'>;
  /** The pause after a failed look-up, while a dial still waits at the last addresses. */
  readonly retryMs: number;
  readonly resolve: Resolve;
}

/** A dial that needs the addresses of a name. */
export interface Asker {
  /** Called once. There is an error only if the name has never had an address. */
  onResult(result: readonly LookupAddress[] | Error): void;
  /** The dial uses the last addresses, and a look-up has failed. */
  onFailed(): void;
  /** The dial uses the last addresses, and a look-up has found others. */
  onMoved(): void;
}

/** One host name: its last addresses, and at most one look-up at a time. */
export class Name {
  #last: readonly LookupAddress[] | undefined;
  /** Why the latest look-up failed. */
  #failure: Error | undefined;
  /** How long the latest look-up took. Undefined before the first has ended. */
  #tookMs: number | undefined;
  #foundAt = Number.NEGATIVE_INFINITY;
  #pending: { readonly since: number } | undefined;
  /** Dials without a result so far. */
  readonly #waiting = new Set<Asker>();
  /** Dials that use the last addresses, which no look-up has confirmed since. */
  readonly #unconfirmed = new Set<Asker>();
  /** Ends the patience of the waiting dials, or the pause before the next look-up. */
  #timer: Timer | undefined;
  readonly #host: string;
  readonly #options: LookupOptions;
  readonly #parts: NameParts;

  constructor(host: string, options: LookupOptions, parts: NameParts) {
    this.#host = host;
    this.#options = options;
    this.#parts = parts;
  }

  /** Says that the latest look-up has failed, or that the current one is slow. */
  get problem(): string | undefined {
    if (this.#failure !== undefined) return `the look-up of ${this.#host} has failed: ${this.#failure.message}`;
    // A resolver that is only as slow as usual hides no member.
    const isOverdue = this.#pendingMs >= patienceMs + 2 * (this.#tookMs ?? 0);
    return isOverdue ? `the name ${this.#host} is still being resolved` : undefined;
  }

  get addresses(): readonly string[] | undefined {
    return this.#last?.map(({ address }) => address);
  }

  /** Whether a look-up has just found the last addresses. */
  get isConfirmed(): boolean {
    return this.#failure === undefined && this.#parts.clock.now() - this.#foundAt < recentMs;
  }

  get isInUse(): boolean {
    return this.#pending !== undefined || this.#unconfirmed.size > 0;
  }

  ask(asker: Asker): void {
    this.#waiting.add(asker);
    if (this.#pending === undefined) this.#lookUp();
    if (this.#last === undefined) return;
    // A failover dials several times in a row, and must not wait each time for a resolver that is known to be slow.
    const waitMs = this.#wasSlow ? 0 : Math.max(0, patienceMs - this.#pendingMs);
    this.#setTimer(() => this.#useLast(), waitMs);
  }

  /** The dial is over. Its look-up goes on, so that a later dial gets the result. */
  forget(asker: Asker): void {
    this.#waiting.delete(asker);
    this.#unconfirmed.delete(asker);
  }

  close(): void {
    this.#timer?.cancel();
    this.#pending = undefined;
  }

  get #pendingMs(): number {
    return this.#pending === undefined ? 0 : this.#parts.clock.now() - this.#pending.since;
  }

  get #wasSlow(): boolean {
    return (this.#tookMs ?? 0) >= patienceMs;
  }

  #lookUp(): void {
    const lookUp = { since: this.#parts.clock.now() };
    this.#timer?.cancel();
    this.#pending = lookUp;
    const end = (result: readonly LookupAddress[] | Error): void => {
      if (this.#pending !== lookUp) return;
      this.#tookMs = this.#pendingMs;
      this.#pending = undefined;
      this.#timer?.cancel();
      if (Array.isArray(result)) this.#found(result);
      else this.#failed(result as Error);
    };
    this.#parts.resolve(this.#host, this.#options).then(end, end);
  }

  #found(addresses: readonly LookupAddress[]): void {
    const hasMoved = addresses.some(({ address }) => !this.#last?.some((old) => old.address === address));
    this.#last = addresses;
    this.#foundAt = this.#parts.clock.now();
    this.#failure = undefined;
    const unconfirmed = takeAll(this.#unconfirmed);
    for (const asker of takeAll(this.#waiting)) asker.onResult(addresses);
    if (hasMoved) for (const asker of unconfirmed) asker.onMoved();
  }

  #failed(error: Error): void {
    this.#failure = error;
    if (this.#last === undefined) {
      for (const asker of takeAll(this.#waiting)) asker.onResult(error);
      return;
    }
    this.#useLast();
    // A deleted pod's address is silent, so the dial hangs. Meanwhile its name may return with another address.
    this.#setTimer(() => this.#unconfirmed.size > 0 && this.#lookUp(), this.#parts.retryMs);
    for (const asker of [...this.#unconfirmed]) asker.onFailed();
  }

  #useLast(): void {
    for (const asker of takeAll(this.#waiting)) {
      this.#unconfirmed.add(asker);
      asker.onResult(this.#last!);
    }
  }

  #setTimer(callback: () => unknown, delayMs: number): void {
    this.#timer?.cancel();
    this.#timer = this.#parts.clock.setTimer(callback, delayMs);
  }
}

function takeAll<T>(set: Set<T>): T[] {
  const all = [...set];
  set.clear();
  return all;
}
