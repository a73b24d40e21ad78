import type { Codec } from '@raft/base';
import type { ByteAccount } from '@raft/base/internal';
import { type Result, resultDropped, resultText } from './calls.js';

/** A frame or a result up to this length is never deferred or dropped. */
export const smallLength = 8 * 1024;

export interface ResponsesParts {
  readonly account: ByteAccount;
  /** Set if results are to be encoded by the node's codec. */
  readonly resultCodec: Codec<unknown> | undefined;
  /** `encode` is called when there is room for the message. */
  send(encode: () => string): void;
  hasUnsent(): boolean;
  describe(error: unknown): string;
  /** Closes the connection and returns true if the node has stopped. The client then retries its calls elsewhere. */
  closeIfStopped(): boolean;
}

/** Small results that leave as one item of the outbox. */
interface Gathered {
  text: string;
  calls: number;
  requestBytes: number;
}

/**
 * Responds to the calls of one connection. `bytes` is what the budget counts for a call, or 0 if it was not admitted.
 */
export class Responses {
  /** The calls that were admitted, and whose responses have not left the outbox. */
  outstanding = 0;
  readonly #parts: ResponsesParts;
  #gathered: Gathered | null = null;

  constructor(parts: ResponsesParts) {
    this.#parts = parts;
  }

  read(id: number, bytes: number, result: Result): void {
    this.#respond(bytes, () => this.#resultOrError(id, result));
  }

  /** Sends a command's result. Applying cannot wait for room in the budget, so the result is counted at once. */
  applied(id: number, bytes: number, result: Result): void {
    const { account } = this.#parts;
    const text = this.#resultOrError(id, result);
    const { length } = text;
    if (length <= smallLength) return this.#gather(text, bytes);
    if (account.isOverdrawn) return this.failed(id, bytes, resultDropped(result));
    account.hold(length);
    // Keep a result that has to wait in a `Buffer`, outside the JavaScript heap.
    const kept = this.#parts.hasUnsent() ? Buffer.from(text) : text;
    this.#respond(bytes, () => {
      account.release(length);
      return kept.toString();
    });
  }

  failed(id: number, bytes: number, error: unknown): void {
    if (!this.#parts.closeIfStopped()) this.#respond(bytes, () => this.errorText(id, error));
  }

  errorText(id: number, error: unknown): string {
    return `["error",${id},${this.#parts.describe(error)}]`;
  }

  /**
   * Ends the current group of small results. Call before queueing any other message, so that later results cannot
   * overtake it.
   */
  endGathering(): void {
    this.#gathered = null;
  }

  #gather(text: string, requestBytes: number): void {
    const { account } = this.#parts;
    account.hold(text.length + 1);
    if (this.#gathered !== null && this.#gathered.text.length < 8 * smallLength) {
      this.#gathered.text += `,${text}`;
      this.#gathered.calls++;
      this.#gathered.requestBytes += requestBytes;
      return;
    }
    const gathered = { text, calls: 1, requestBytes };
    this.#parts.send(() => {
      if (this.#gathered === gathered) this.endGathering();
      this.outstanding -= gathered.calls;
      account.answered(gathered.requestBytes);
      account.release(gathered.text.length + 1);
      return gathered.text;
    });
    this.#gathered = gathered;
  }

  #respond(bytes: number, encode: () => string): void {
    this.#parts.send(() => {
      if (bytes > 0) this.outstanding--;
      this.#parts.account.answered(bytes);
      return encode();
    });
  }

  #resultOrError(id: number, result: Result): string {
    try {
      return resultText(id, result, this.#parts.resultCodec);
    } catch (error) {
      return this.errorText(id, error);
    }
  }
}
