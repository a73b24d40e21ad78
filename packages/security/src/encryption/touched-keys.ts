import type { BatchOp } from '@raft/core';

/** The keys that batches have written or removed since the last `clear`. */
export class TouchedKeys {
  readonly #keys = new Set<string>();
  #ranges: { readonly start: Uint8Array; readonly end: Uint8Array }[] = [];

  add(ops: readonly BatchOp[]): void {
    for (const op of ops) {
      if (op.type !== 'deleteRange') this.#keys.add(textOf(op.key));
      // Copied, because the caller may reuse the arrays before the page is finished.
      else this.#ranges.push({ start: Buffer.from(op.start), end: Buffer.from(op.end) });
    }
  }

  has(key: Uint8Array): boolean {
    if (this.#keys.has(textOf(key))) return true;
    return this.#ranges.some(({ start, end }) => Buffer.compare(start, key) <= 0 && Buffer.compare(key, end) < 0);
  }

  clear(): void {
    this.#keys.clear();
    this.#ranges = [];
  }
}

const textOf = (key: Uint8Array): string => Buffer.from(key.buffer, key.byteOffset, key.byteLength).toString('latin1');
