type Read = Promise<IteratorResult<Uint8Array>>;

/**
 * The stream that a state machine's `restore` gets. It notices a `restore` that resolves and goes on reading. Such a
 * read never ends: a chunk would change the state, and an error would be an unhandled rejection.
 */
export class RestoreStream {
  readonly chunks: AsyncIterable<Uint8Array>;
  readonly #next: () => Read;
  readonly #onLateRead: () => void;
  #isResolved = false;
  /** The reader has reached the end, or has closed the stream. */
  #isOver = false;
  #wasReadLate = false;
  /** `isStillRead` has found, and dropped, a chunk that the reader has not asked for. */
  #hasUnread = false;

  /** @param onLateRead is called if the reader asks for an unread chunk after `isStillRead` has resolved to false */
  constructor(source: AsyncIterable<Uint8Array>, onLateRead: () => void) {
    const chunks = (async function* () {
      for await (const chunk of source) yield chunk;
    })();
    this.#onLateRead = onLateRead;
    this.#next = chunks.next.bind(chunks);
    chunks.next = () => this.#read();
    // `Readable.from` reads ahead, and a generator queues `return` behind that read. The chunk then reaches nobody.
    for (const name of ['return', 'throw'] as const) {
      const close = chunks[name].bind(chunks);
      chunks[name] = (value: never) => {
        this.#isOver = true;
        return close(value);
      };
    }
    this.chunks = chunks;
  }

  /** Call it as soon as `restore` has resolved. `turn` yields to the event loop. */
  async isStillRead(turn: () => Promise<void>): Promise<boolean> {
    this.#isResolved = true;
    if (this.#isOver) return false;
    // A stream of Node begins to read in a later tick. The read below then ends after that one.
    await turn();
    this.#hasUnread = (await this.#next()).done !== true;
    return this.#wasReadLate && !this.#isOver;
  }

  async #read(): Read {
    const result = await this.#next();
    const isEnd = result.done === true && !this.#hasUnread && !this.#wasReadLate;
    if (isEnd) this.#isOver = true;
    if (this.#isOver || !this.#isResolved) return result;
    this.#wasReadLate = true;
    if (this.#hasUnread) this.#onLateRead();
    return new Promise(() => {});
  }
}
