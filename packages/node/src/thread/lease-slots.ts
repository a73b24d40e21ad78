/**
 * Passes leases to the renewing thread through shared memory. The thread must learn of a lease even if the application
 * blocks right after taking it, so a message would have to be sent at once. Most such messages would be wasted, because
 * most locks are released within milliseconds. So the application only writes the lease into a slot, and the thread
 * renews the leases that are still there a little later.
 */
import type { SharedTime, ToThread } from './protocol.js';

export type Renew = Extract<ToThread, { type: 'renew' }>;

/**
 * How long the renewing thread waits, after the application has notified it of a new lease, before it scans the slots
 * in shared memory. Leases that are released within this time need no further message, and are never renewed.
 */
export const scanAfterMs = 100;
/** A lease with a shorter TTL is sent in a message, because its first renewal cannot wait for a scan. */
const leastTtlMs = 20 * scanAfterMs;
const slotCount = 1_024;

/**
 * The cells of a slot. `ticket` is 0 while it is free, positive while it offers a lease, and negative once the thread has
 * taken that lease. Only the application fills a free slot, and only the thread frees a taken one.
 */
const cell = { ticket: 0, id: 1, ttlMs: 2, sentAt: 3, trustedUntil: 4 } as const;
const cellsPerSlot = 5;
/** The last cell is 1 while a scan is requested. */
const scanCell = slotCount * cellsPerSlot;

export const newLeaseSlots = (): BigInt64Array => new BigInt64Array(new SharedArrayBuffer(8 * (scanCell + 1)));

/** A lease in a slot. */
export interface Offer {
  readonly trustedUntil: SharedTime;
  /** Whether the caller must ask the thread for a scan. */
  readonly needsScan: boolean;
  /** Frees the slot. False if the thread has taken the lease, and must be told to forget it. */
  withdraw(): boolean;
}

/** Writes leases into the shared slots. It runs in the application's thread. */
export class LeaseOffers {
  readonly #cells: BigInt64Array;
  #ticket = 0;

  constructor(cells: BigInt64Array) {
    this.#cells = cells;
  }

  /**
   * Writes a lease into the next slot. Returns undefined if that slot is in use or the TTL is too short; the caller
   * must then send the lease in a message.
   */
  offer({ id, ttlMs, sentAt }: Pick<Renew, 'id' | 'ttlMs' | 'sentAt'>, trustedUntil: number): Offer | undefined {
    const cells = this.#cells;
    const at = (++this.#ticket % slotCount) * cellsPerSlot;
    if (ttlMs < leastTtlMs || Atomics.load(cells, at + cell.ticket) !== 0n) return undefined;
    const ticket = BigInt(this.#ticket);
    cells[at + cell.id] = BigInt(id);
    cells[at + cell.ttlMs] = BigInt(ttlMs);
    cells[at + cell.sentAt] = BigInt(Math.floor(sentAt));
    cells[at + cell.trustedUntil] = BigInt(Math.floor(trustedUntil));
    Atomics.store(cells, at + cell.ticket, ticket);
    return {
      trustedUntil: timeAt(cells, at),
      needsScan: Atomics.exchange(cells, scanCell, 1n) === 0n,
      withdraw: () => Atomics.compareExchange(cells, at + cell.ticket, ticket, 0n) === ticket,
    };
  }
}

/** The thread's side: takes every lease that is offered. Call `free` when the application has said to forget it. */
export function* takeOffers(cells: BigInt64Array): Generator<Renew & { free(): void }> {
  // Clear the request before the scan, so that an offer which this scan misses requests another scan.
  Atomics.store(cells, scanCell, 0n);
  for (let at = 0; at < scanCell; at += cellsPerSlot) {
    const ticket = Atomics.load(cells, at + cell.ticket);
    if (ticket <= 0n || Atomics.compareExchange(cells, at + cell.ticket, ticket, -ticket) !== ticket) continue;
    yield {
      type: 'renew',
      id: String(cells[at + cell.id]),
      ttlMs: Number(cells[at + cell.ttlMs]),
      sentAt: Number(cells[at + cell.sentAt]),
      trustedUntil: timeAt(cells, at),
      free: () => void Atomics.store(cells, at + cell.ticket, 0n),
    };
  }
}

const timeAt = (cells: BigInt64Array, at: number): SharedTime =>
  cells.subarray(at + cell.trustedUntil, at + cell.trustedUntil + 1);
