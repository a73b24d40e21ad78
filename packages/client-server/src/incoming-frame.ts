import type { ByteAccount } from '@raft/core/internal';

/** A frame up to this size needs no room of its own. Its carrier reads that much at once. */
const freeBytes = 64 * 1024;
const retryMs = 20;
const maxWaitMs = 10_000;

/** The frame that a connection is receiving. A large one is read on only when the budget has room for the largest that it can be. */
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

  /** Returns the bytes that the budget counts for it, which the caller must release. */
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
