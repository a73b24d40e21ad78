import { afterRealDelay } from './real-time.js';

/** A call of the application's code that has not returned. */
interface Handler {
  /** False while its process is paused or dead. */
  canRun(): boolean;
}

const laterShare = 1 / 20;

/**
 * Pauses virtual time while a handler may be doing real I/O. That cannot be distinguished from waiting for virtual time
 * or for the test, so each handler is awaited only once, with a timeout.
 */
export class Handlers {
  readonly #awaited = new Set<Handler>();
  #hasWaitedInVain = false;
  #cancelWait: (() => void) | undefined;
  readonly #waitMs: number;
  readonly #onChange: () => void;

  constructor(waitMs: number, onChange: () => void) {
    this.#waitMs = waitMs;
    this.#onChange = onChange;
  }

  /** Returns the function to call when the handler has returned. */
  add(handler: Handler): () => void {
    this.#awaited.add(handler);
    return () => {
      if (this.#awaited.delete(handler) && this.#cancelWait !== undefined) this.#endWait();
    };
  }

  /** Whether time must stand still until the next `onChange`. */
  holdTime(): boolean {
    if (this.#awaited.size === 0 || this.#waitMs === 0) return false;
    const running = [...this.#awaited].filter((handler) => handler.canRun());
    if (running.length === 0) return false;
    this.#cancelWait ??= afterRealDelay(this.#waitMs * (this.#hasWaitedInVain ? laterShare : 1), () => {
      this.#hasWaitedInVain = true;
      for (const handler of running) this.#awaited.delete(handler);
      this.#endWait();
    });
    return true;
  }

  /** Stops waiting for the handlers that run now. */
  giveUp(): void {
    this.#awaited.clear();
    this.#endWait();
  }

  #endWait(): void {
    this.#cancelWait?.();
    this.#cancelWait = undefined;
    this.#onChange();
  }
}
