import type { ByteAccount } from '@raft/base/internal';

/** Frames up to this size need no reservation in the budget, because the carrier reads that much at once anyway. */
const freeBytes = 64 * 1024;
const retryMs = 20;
const maxWaitMs = 10_000;

/**
 * The frame that a connection is receiving. Reading a large frame continues only once the maximum frame size is
 * reserved in the budget.
 */
export class IncomingFrame {
  hasRoom = false;
  #bytes = 0;
  #timer: NodeJS.Timeout | undefined;
  readonly #account: ByteAccount;
  readonly #maxBytes: number;
  readonly #on: { changed(): void; refused(): void };

  constructor(account: ByteAccount, maxBytes: number, on: { changed(): void; refused(): void }) {
    this.#account = account;
    this.#maxBytes = maxBytes;
    this.#on = on;
  }

  get waits(): boolean {
    return this.#timer !== undefined;
  }

  grow(bytes: number): void {
    this.#bytes += bytes;
    if (this.#bytes > freeBytes && !this.hasRoom && !this.waits) this.#reserve(0);
  }

  /** Ends the frame. Returns the bytes reserved for it, which the caller must release. */
  complete(): number {
    const reserved = this.hasRoom ? this.#maxBytes : 0;
    clearTimeout(this.#timer);
    this.#timer = undefined;
    this.hasRoom = false;
    this.#bytes = 0;
    return reserved;
  }

  #reserve(waitedMs: number): void {
    this.hasRoom = !this.#account.isFull && this.#account.receive(this.#maxBytes);
    this.#timer = this.hasRoom ? undefined : setTimeout(() => this.#reserve(waitedMs + retryMs), retryMs).unref();
    if (!this.hasRoom && waitedMs >= maxWaitMs) this.#on.refused();
    else this.#on.changed();
  }
}
