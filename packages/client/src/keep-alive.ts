import { clearInterval as clearRealInterval } from 'node:timers';

/** Keeps the process alive while something waits for the cluster. The client's sockets and other timers never do. */
export class KeepAlive {
  readonly #timer = setInterval(() => {}, 2 ** 30).unref();
  readonly #setInterval = setInterval;
  #holds = 0;

  hold(): void {
    if (this.#holds++ === 0) this.#timer.ref();
  }

  release(): void {
    if (--this.#holds === 0) this.#timer.unref();
  }

  close(): void {
    // A test may have turned fake timers on or off since the timer was set.
    clearRealInterval(this.#timer);
    if (this.#setInterval === setInterval) clearInterval(this.#timer);
  }
}
