import type { ByteAccount } from '@raft/base/internal';
import type { Carrier } from './contracts.js';

/** A frame ends with the message that makes it longer than this. */
const frameLength = 256 * 1024;

/**
 * Sends the messages of one event-loop callback in one frame. A message is encoded only when the budget has room for
 * it, so until then it shares its values with the state machine and with other clients.
 */
export class Outbox {
  #queue: (() => string)[] = [];
  /** The messages before this position were sent. */
  #head = 0;
  #isScheduled = false;
  readonly #carrier: Carrier;
  readonly #account: ByteAccount;
  readonly #onSent: () => void;

  constructor(carrier: Carrier, account: ByteAccount, onSent: () => void) {
    this.#carrier = carrier;
    this.#account = account;
    this.#onSent = onSent;
  }

  get length(): number {
    return this.#queue.length - this.#head;
  }

  /** `encode` returns the JSON text of the message, and must not throw. */
  add(encode: () => string): void {
    this.#queue.push(encode);
    if (this.#isScheduled) return;
    this.#isScheduled = true;
    process.nextTick(this.#flush);
  }

  /** Sends what there is room for, and `last` in any case. The other messages are dropped. */
  end(last: string): void {
    this.#flush();
    this.clear();
    this.#send(`[${last}]`);
  }

  clear(): void {
    this.#queue = [];
    this.#head = 0;
  }

  readonly #flush = (): void => {
    const { sending } = this.#account;
    while (this.length > 0 && sending.admits()) {
      let frame = `[${this.#next()}`;
      while (this.length > 0 && frame.length < frameLength) frame += `,${this.#next()}`;
      this.#send(`${frame}]`);
    }
    if (this.#head >= this.length) {
      this.#queue = this.#queue.slice(this.#head);
      this.#head = 0;
    }
    this.#isScheduled = this.length > 0;
    if (this.#isScheduled) sending.wait(this.#flush);
  };

  #next(): string {
    const encode = this.#queue[this.#head]!;
    // Overwrite the closure with a placeholder, so that its values can be garbage-collected.
    this.#queue[this.#head++] = String;
    return encode();
  }

  #send(frame: string): void {
    const { length } = frame;
    this.#account.queue(length);
    this.#carrier.send(frame, () => {
      this.#account.sent(length);
      this.#onSent();
    });
  }
}
