import type { BatchOp, KeyValue } from '@raft/core';
import { aboveAllKeys, type MetadataStorage } from './metadata-storage.js';
import { Throttle } from './throttle.js';
import { TouchedKeys } from './touched-keys.js';

/** The approximate size of one rewrite step. A synchronous store blocks the event loop meanwhile. */
const pageBytes = 256 * 1024;

/** Small, because small records may be followed by very large ones. */
const maxPageRecords = 16;

export interface RewriterOptions {
  readonly storage: MetadataStorage;
  readonly isOld: (record: KeyValue) => boolean;
  /** Re-encrypts a record. */
  readonly renew: (old: KeyValue) => Uint8Array;
}

/**
 * Re-encrypts old records concurrently with callers' writes.
 *
 * A store executes operations in the order in which they are issued. So a record may be written back if no caller has
 * issued a write to its key since the read was issued; otherwise it is read again.
 */
export class Rewriter {
  readonly #options: RewriterOptions;
  readonly #touched = new TouchedKeys();

  constructor(options: RewriterOptions) {
    this.#options = options;
  }

  /** Must be called when a caller's batch is issued. */
  onBatch(ops: readonly BatchOp[]): void {
    this.#touched.add(ops);
  }

  /** Resolves to the number of records that were replaced, once no old one is left. */
  async run(signal: AbortSignal | undefined): Promise<number> {
    let from: Uint8Array = new Uint8Array(0);
    let limit = 1;
    let replaced = 0;
    const throttle = new Throttle();
    for (;;) {
      await throttle.pause();
      signal?.throwIfAborted();
      this.#touched.clear();
      const page = await this.#options.storage.getRange(from, aboveAllKeys, { limit });
      const last = page.at(-1);
      if (last === undefined) return replaced;
      const old = page.filter((record) => this.#options.isOld(record));
      const again = old.find(({ key }) => this.#touched.has(key));
      from = again?.key ?? Buffer.concat([last.key, Buffer.alloc(1)]);
      replaced += await this.#replace(old.filter(({ key }) => !this.#touched.has(key)));
      limit = nextLimit(page);
    }
  }

  /** Issues the write synchronously. */
  async #replace(old: readonly KeyValue[]): Promise<number> {
    if (old.length === 0) return 0;
    const ops = old.map((record) => ({ type: 'set', key: record.key, value: this.#options.renew(record) }) as const);
    await this.#options.storage.batch(ops, {});
    return old.length;
  }
}

/** The number of records that fit in `pageBytes`, estimated from `page`. */
function nextLimit(page: readonly KeyValue[]): number {
  const bytes = page.reduce((sum, { value }) => sum + value.length, 0);
  return Math.max(1, Math.min(maxPageRecords, Math.floor((pageBytes * page.length) / (bytes + 1))));
}
