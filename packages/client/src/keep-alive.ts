/** Keeps the process alive while something waits for the cluster. The client's sockets and other timers never do. */
export class KeepAlive {
  readonly #timer = setInterval(() => {}, 2 ** 30).unref();
  #holds = 0;

  hold(): void {
    if (this.#holds++ === 0) this.#timer.ref();
  }

  release(): void {
    if (--this.#holds === 0) this.#timer.unref();
  }

  close(): void {
    clearInterval(this.#timer);
  }
}
