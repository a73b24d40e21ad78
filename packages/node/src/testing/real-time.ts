// Real-time scheduling with message ports and atomics, because test runners may have faked every timer function.
import { MessageChannel } from 'node:worker_threads';

/** Calls a function in an event-loop callback of its own, so after all pending promise callbacks. */
export class Turns {
  readonly #channel = new MessageChannel();
  #isRequested = false;

  constructor(onTurn: () => void) {
    this.#channel.port1.on('message', () => {
      this.#isRequested = false;
      onTurn();
    });
    this.rest();
  }

  /** Schedules one call of `onTurn`, and keeps the process alive until `rest` is called. */
  request(): void {
    if (this.#isRequested) return;
    this.#isRequested = true;
    this.#channel.port1.ref();
    this.#channel.port2.postMessage(0);
  }

  rest(): void {
    if (!this.#isRequested) this.#channel.port1.unref();
  }

  close(): void {
    this.#channel.port1.close();
  }
}

/** Calls back after a delay in real time, and returns the function that cancels this. It keeps no process alive. */
export function afterRealDelay(delayMs: number, callback: () => void): () => void {
  const cell = new Int32Array(new SharedArrayBuffer(4));
  let isCancelled = false;
  const { value } = Atomics.waitAsync(cell, 0, 0, delayMs);
  void Promise.resolve(value).then(() => isCancelled || callback());
  return () => {
    isCancelled = true;
    Atomics.notify(cell, 0);
  };
}
