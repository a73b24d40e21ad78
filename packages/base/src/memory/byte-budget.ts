import { RaftError } from '../contracts/errors.js';
import type { Gate } from '../contracts/gate.js';
import { RecentErrors } from '../errors/recent-errors.js';
import { heapBytes } from './heap-limit.js';

export interface ByteLimits {
  /**
   * The most bytes of requests and responses that the server buffers for all connections together. Default: an eighth
   * of the heap, from 32 to 512 MiB.
   */
  readonly maxBufferedBytes?: number | undefined;
  /** The most bytes that the server buffers for one connection. Default: half of `maxBufferedBytes`. */
  readonly maxConnectionBufferedBytes?: number | undefined;
}

/** One connection's share of a `ByteBudget`. */
export interface ByteAccount extends Gate {
  /**
   * Whether the connection's requests have used up their share of the budget. It should then stop reading, if it can.
   */
  readonly isFull: boolean;
  /** Whether there is no room even for a response that cannot be delayed, such as the result of a command. */
  readonly isOverdrawn: boolean;
  /** Counts a request until `answered`. Returns false, and counts nothing, if there is no room for it. */
  receive(bytes: number): boolean;
  answered(bytes: number): void;
  /** Counts a response that waits to be encoded, until `release`. */
  hold(bytes: number): void;
  release(bytes: number): void;
  /**
   * The gate for encoding responses. It ignores the bytes counted by `hold`, because encoding is what releases them.
   */
  readonly sending: Gate;
  /** Counts bytes that were given to the socket, until `sent`. */
  queue(bytes: number): void;
  sent(bytes: number): void;
  /** Releases all bytes of this account, and drops its waiting callbacks. */
  close(): void;
}

const MiB = 1024 * 1024;
/** How long the server may spend producing responses in one event-loop iteration. */
const sliceMs = 5;
/**
 * The share of the budget that requests may use. The rest is for responses, without which no request could finish.
 * Small requests, such as lease renewals, get a higher share.
 */
const requestShare = { large: 0.5, small: 0.7, smallBytes: 8 * 1024 };
/**
 * The margin between reporting a connection as full and rejecting its requests. It leaves room for requests that had
 * already arrived when the connection stopped reading.
 */
const afterPauseShare = 0.25;
/**
 * The share of the budget for connections that have unsent responses. The rest is kept for connections without a
 * backlog.
 */
const backloggedShare = 0.85;
/** If no connection could be served for this long, those that have not read their responses meanwhile are closed. */
const starvedMs = 2_000;

/**
 * Bounds the bytes that a server holds for its clients: requests until they are answered, and responses until they have
 * left the socket. It also spreads the work of producing responses over event-loop iterations, and serves the
 * connections round-robin.
 */
export class ByteBudget {
  readonly maxBytes: number;
  readonly maxConnectionBytes: number;
  readonly #total: Counts = { received: 0, held: 0, unsent: 0 };
  readonly #accounts = new Set<Account>();
  /** The accounts that have waiting callbacks, in the order in which they will be served. */
  readonly #waiting = new Set<Account>();
  /** When the time for producing responses runs out in this event-loop iteration; null until that work begins. */
  #sliceEndsAt: number | null = null;
  readonly #refusals = new RecentErrors({ now: () => performance.now() });
  #isScheduled = false;
  #starvation: NodeJS.Timeout | undefined;

  /** @throws {RaftError} `RAFT_INVALID_CONFIG` */
  constructor(limits: ByteLimits = {}) {
    const { maxBufferedBytes = Math.floor(Math.min(512 * MiB, Math.max(32 * MiB, heapBytes() / 8))) } = limits;
    const { maxConnectionBufferedBytes = Math.max(MiB, Math.floor(maxBufferedBytes / 2)) } = limits;
    for (const [name, value] of Object.entries({ maxBufferedBytes, maxConnectionBufferedBytes })) {
      if (Number.isSafeInteger(value) && value >= MiB) continue;
      throw new RaftError('RAFT_INVALID_CONFIG', `${name} must be an integer from ${MiB}, not ${value}`);
    }
    this.maxBytes = maxBufferedBytes;
    this.maxConnectionBytes = maxConnectionBufferedBytes;
  }

  get heldBytes(): number {
    return sumOf(this.#total);
  }

  /**
   * Opens the account of a connection. `disconnect` must close the connection at once. `maxUnsentBytes` limits the
   * unsent responses of a connection that gains nothing from buffering more.
   */
  open(disconnect: () => void, maxUnsentBytes = Number.POSITIVE_INFINITY): ByteAccount {
    const total = this.#total;
    const account: Account = {
      received: 0,
      held: 0,
      unsent: 0,
      progressAt: 0,
      maxUnsentBytes,
      senders: new Set(),
      askers: new Set(),
      disconnect,
    };
    const count = (kind: keyof Counts, bytes: number): void => {
      if (!this.#accounts.has(account)) return;
      account[kind] += bytes;
      total[kind] += bytes;
      if (bytes < 0 && this.#waiting.size > 0) this.#schedule();
    };
    const maxReceived = this.maxConnectionBytes * requestShare.large;
    const isOverdrawn = (): boolean => sumOf(account) >= this.maxConnectionBytes || this.heldBytes >= this.maxBytes;
    this.#accounts.add(account);
    return {
      get isFull() {
        return account.received >= maxReceived;
      },
      get isOverdrawn() {
        return account.held + account.unsent > 0 && isOverdrawn();
      },
      receive: (bytes) => {
        if (!this.#hasRoomForRequest(account, bytes)) return false;
        count('received', bytes);
        return true;
      },
      answered: (bytes) => count('received', -bytes),
      hold: (bytes) => count('held', bytes),
      release: (bytes) => count('held', -bytes),
      queue: (bytes) => count('unsent', bytes),
      sent: (bytes) => {
        // `progressAt` is needed only while accounts are waiting, so most responses skip reading the clock.
        if (this.#waiting.size > 0) account.progressAt = performance.now();
        count('unsent', -bytes);
      },
      admits: () => this.#mayAsk(account) && this.#hasTime(),
      wait: (retry) => this.#wait(account, account.askers, retry),
      sending: {
        admits: () => this.#maySend(account) && this.#hasTime(),
        wait: (retry) => this.#wait(account, account.senders, retry),
      },
      close: () => this.#close(account),
    };
  }

  /** The error for a request that `receive` has no room for. */
  refusal(): RaftError {
    return this.#refusals.of('full', () => {
      const what = `the server holds as many bytes of requests as maxBufferedBytes (${this.maxBytes}) allows`;
      const details = { limit: this.maxBytes, retryAfterMs: 200 };
      return new RaftError('RAFT_OVERLOADED', `${what}; nothing happened, try again later`, { details });
    });
  }

  /**
   * The request that crosses a limit is still accepted. Otherwise a request larger than the limit could never be
   * served.
   */
  #hasRoomForRequest({ received }: Account, bytes: number): boolean {
    const share = bytes <= requestShare.smallBytes ? requestShare.small : requestShare.large;
    return (
      this.#total.received < this.maxBytes * share && received < this.maxConnectionBytes * (share + afterPauseShare)
    );
  }

  #mayAsk(account: Account): boolean {
    const total = this.#total;
    if (account.held + account.unsent === 0) return this.heldBytes < this.maxBytes || total.held + total.unsent === 0;
    const hasOwnRoom = account.unsent < account.maxUnsentBytes && sumOf(account) < this.maxConnectionBytes;
    return hasOwnRoom && this.heldBytes < this.maxBytes * backloggedShare;
  }

  #maySend({ unsent, maxUnsentBytes }: Account): boolean {
    if (unsent === 0) return this.#total.unsent < this.maxBytes;
    return unsent < Math.min(maxUnsentBytes, this.maxConnectionBytes) && this.#total.unsent < this.maxBytes / 2;
  }

  #hasTime(): boolean {
    const now = performance.now();
    this.#sliceEndsAt ??= now + sliceMs;
    this.#schedule();
    return now < this.#sliceEndsAt;
  }

  #wait(account: Account, queue: Set<() => void>, retry: () => void): void {
    if (!this.#accounts.has(account)) return;
    queue.add(retry);
    this.#waiting.add(account);
    this.#schedule();
  }

  #schedule(): void {
    if (this.#isScheduled) return;
    this.#isScheduled = true;
    setImmediate(() => {
      this.#isScheduled = false;
      this.#sliceEndsAt = null;
      this.#serve();
    });
  }

  #serve(): void {
    let isStarved = false;
    // Iterating a `Set` also visits items that are added meanwhile. An account with more work is re-added at the end,
    // which gives round-robin order.
    for (const account of this.#waiting) {
      const { senders, askers } = account;
      const maySend = senders.size > 0 && this.#maySend(account);
      if (!maySend && !(askers.size > 0 && this.#mayAsk(account))) {
        isStarved ||= account.unsent === 0;
        continue;
      }
      if (!this.#hasTime()) return;
      const queue = maySend ? senders : askers;
      const retry = queue.values().next().value!;
      queue.delete(retry);
      this.#waiting.delete(account);
      if (senders.size + askers.size > 0) this.#waiting.add(account);
      clearTimeout(this.#starvation);
      this.#starvation = undefined;
      retry();
    }
    if (isStarved) this.#starvation ??= setTimeout((at) => this.#evict(at), starvedMs, performance.now()).unref();
  }

  #evict(starvedAt: number): void {
    this.#starvation = undefined;
    // A late timer means that this thread was blocked, so no client could make progress. Restart the wait.
    if (performance.now() - starvedAt > 1.5 * starvedMs) return this.#schedule();
    if (this.#waiting.size === 0 || this.heldBytes < this.maxBytes) return;
    const stalledBefore = performance.now() - starvedMs / 2;
    for (const account of this.#accounts) {
      if (account.unsent === 0 || account.progressAt > stalledBefore) continue;
      this.#close(account);
      account.disconnect();
    }
    this.#schedule();
  }

  #close(account: Account): void {
    if (!this.#accounts.delete(account)) return;
    this.#total.received -= account.received;
    this.#total.held -= account.held;
    this.#total.unsent -= account.unsent;
    this.#waiting.delete(account);
    account.senders.clear();
    account.askers.clear();
    if (this.#waiting.size > 0) this.#schedule();
  }
}

/** The bytes of requests, of responses that are not encoded yet, and of unsent data in sockets. */
type Counts = Record<'received' | 'held' | 'unsent', number>;

const sumOf = ({ received, held, unsent }: Counts): number => received + held + unsent;

interface Account extends Counts {
  /** When this connection last sent bytes while some account was waiting. */
  progressAt: number;
  readonly maxUnsentBytes: number;
  /** The callbacks that wait to encode a response (`senders`), and those that wait to produce one (`askers`). */
  readonly senders: Set<() => void>;
  readonly askers: Set<() => void>;
  readonly disconnect: () => void;
}
