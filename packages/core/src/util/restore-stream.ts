/**
 * The stream that a state machine's `restore` gets. It notices a `restore` that resolves and goes on reading, and tells
 * the stream's own errors from those of `restore`.
 * @internal
 */
export class RestoreStream {
  /** Whether the source has thrown, as on a corrupt disk. */
  hasFailed = false;
  readonly chunks: AsyncIterable<Uint8Array>;
  #isResolved = false;
  #isClosed = false;

  /** @param onLateRead is called for each chunk that is delivered after `resolved`, unless the reader has closed the stream */
  constructor(source: AsyncIterable<Uint8Array>, onLateRead: () => void) {
    const chunks = this.#read(source, onLateRead);
    // `Readable.from` reads ahead, and a generator queues `return` behind that read. The chunk then reaches nobody.
    for (const name of ['return', 'throw'] as const) {
      const close = chunks[name].bind(chunks);
      chunks[name] = (value: never) => {
        this.#isClosed = true;
        return close(value);
      };
    }
    this.chunks = chunks;
  }

  /** Call it as soon as `restore` has resolved. */
  resolved(): void {
    this.#isResolved = true;
  }

  async *#read(source: AsyncIterable<Uint8Array>, onLateRead: () => void): AsyncGenerator<Uint8Array> {
    // `Readable.from` throws its consumer's error into this generator, at the `yield`.
    let isWithReader = false;
    try {
      for await (const chunk of source) {
        if (this.#isResolved && !this.#isClosed) onLateRead();
        isWithReader = true;
        yield chunk;
        isWithReader = false;
      }
    } catch (error) {
      this.hasFailed = !isWithReader;
      throw error;
    }
  }
}
