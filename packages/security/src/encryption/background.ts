import type { LoggerLike } from '@raft/core';

/** Re-encrypts older records in the background. */
export class BackgroundRekey {
  readonly #controller = new AbortController();
  readonly #ended: Promise<void>;

  /** `rekey` resolves to the number of records that it encrypted. */
  constructor(rekey: (signal: AbortSignal) => Promise<number>, logger: LoggerLike) {
    this.#ended = this.#run(rekey, logger);
  }

  /** Resolves once the work has stopped. Progress is kept. */
  async stop(): Promise<void> {
    this.#controller.abort();
    await this.#ended;
  }

  async #run(rekey: (signal: AbortSignal) => Promise<number>, logger: LoggerLike): Promise<void> {
    const { signal } = this.#controller;
    try {
      const records = await rekey(signal);
      logger.info(
        { records },
        'all records are encrypted with the key in use: previous keys are no longer needed. Freed space keeps the old records until the store is compacted',
      );
    } catch (error) {
      if (signal.aborted) return;
      const message = 'older records could not be encrypted with the key in use; the next start tries again';
      logger.error({ err: error }, message);
    }
  }
}
