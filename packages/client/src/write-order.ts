/**
 * Keeps commands in the order of their calls while one of them cannot be encoded yet, because its state machine's encoding
 * is still being asked for.
 */
export class WriteOrder {
  /** Resolves once every held command has been released; undefined if none is held. */
  released: Promise<void> | undefined;
  #isReleasing = false;

  /** Whether a new command must wait for earlier ones. */
  get isHolding(): boolean {
    return this.released !== undefined && !this.#isReleasing;
  }

  /** Calls `send` after `ready`, and after all earlier ones. Neither may fail. */
  hold(send: () => void, ready?: Promise<unknown>): void {
    const released = Promise.all([this.released, ready]).then(() => {
      if (this.released === released) this.released = undefined;
      this.#isReleasing = true;
      send();
      this.#isReleasing = false;
    });
    this.released = released;
  }
}
