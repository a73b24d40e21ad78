import type { BatchOp, KeyValue, RangeOptions, Storage, WriteOptions } from '@raft/base';
import { checkBatch, checkKey, checkLimit, checkRange } from '../storage/arguments.js';
import { StoreErrors } from '../storage/errors.js';

const errors = new StoreErrors({ store: 'memory storage', place: 'of this process' });

/**
 * Compares bytewise, a prefix before its extensions. In JavaScript, because keys are short and a native call costs
 * more.
 */
function compareKeys(a: Uint8Array, b: Uint8Array): number {
  const shared = Math.min(a.length, b.length);
  for (let i = 0; i < shared; i++) {
    const difference = a[i]! - b[i]!;
    if (difference !== 0) return difference;
  }
  return a.length - b.length;
}

class MemoryStorage implements Storage {
  readonly name = errors.subject;
  /** The stored pairs, sorted by key. A write replaces a pair object and never modifies it. */
  readonly #pairs: KeyValue[] = [];
  #isOpen = false;

  open(): Promise<void> {
    return this.#settle(() => {
      if (this.#isOpen) throw errors.inUse();
      this.#isOpen = true;
    });
  }

  close(): Promise<void> {
    this.#isOpen = false;
    return Promise.resolve();
  }

  get(key: Uint8Array): Promise<Uint8Array | undefined> {
    return this.#whileOpen(() => {
      checkKey(key, errors);
      const at = this.#lowerBound(key);
      const found = this.#pairs[at];
      return found !== undefined && compareKeys(found.key, key) === 0 ? new Uint8Array(found.value) : undefined;
    });
  }

  set(key: Uint8Array, value: Uint8Array, options?: WriteOptions): Promise<void> {
    return this.batch([{ type: 'set', key, value }], options);
  }

  delete(key: Uint8Array, options?: WriteOptions): Promise<void> {
    return this.batch([{ type: 'delete', key }], options);
  }

  batch(ops: readonly BatchOp[], _options?: WriteOptions): Promise<void> {
    return this.#whileOpen(() => {
      // All checks come before the first change: applying cannot fail, so a batch is atomic.
      checkBatch(ops, errors);
      for (const op of ops) this.#apply(op);
    });
  }

  getRange(start: Uint8Array, end: Uint8Array, options: RangeOptions = {}): Promise<KeyValue[]> {
    return this.#whileOpen(() => {
      checkRange(start, end, errors);
      checkLimit(options, errors);
      const first = this.#lowerBound(start);
      const beyond = Math.max(first, this.#lowerBound(end));
      const count = Math.min(beyond - first, options.limit ?? beyond - first);
      const from = options.reverse === true ? beyond - count : first;
      const pairs = this.#pairs.slice(from, from + count).map(({ key, value }) => ({
        key: new Uint8Array(key),
        value: new Uint8Array(value),
      }));
      return options.reverse === true ? pairs.reverse() : pairs;
    });
  }

  #apply(op: BatchOp): void {
    switch (op.type) {
      case 'set':
        // `Buffer.from` uses a shared pool for small copies, which saves an off-heap allocation per record.
        this.#put(Buffer.from(op.key), Buffer.from(op.value));
        break;
      case 'delete': {
        const at = this.#lowerBound(op.key);
        const found = this.#pairs[at];
        if (found !== undefined && compareKeys(found.key, op.key) === 0) this.#pairs.splice(at, 1);
        break;
      }
      case 'deleteRange': {
        const first = this.#lowerBound(op.start);
        const beyond = this.#lowerBound(op.end);
        if (beyond > first) this.#pairs.splice(first, beyond - first);
      }
    }
  }

  #put(key: Uint8Array, value: Uint8Array): void {
    const at = this.#lowerBound(key);
    const found = this.#pairs[at];
    if (found !== undefined && compareKeys(found.key, key) === 0) this.#pairs[at] = { key: found.key, value };
    else if (found === undefined) this.#pairs.push({ key, value });
    else this.#pairs.splice(at, 0, { key, value });
  }

  /** The position of the first pair whose key is not below `key`. */
  #lowerBound(key: Uint8Array): number {
    const pairs = this.#pairs;
    let low = pairs.length;
    let high = low;
    // A log grows at its end, so search backwards from there, doubling the step.
    for (let step = 1; low > 0 && compareKeys(pairs[low - 1]!.key, key) >= 0; step *= 2) {
      high = low - 1;
      low = Math.max(0, low - step);
    }
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (compareKeys(pairs[middle]!.key, key) < 0) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  #whileOpen<T>(operation: () => T): Promise<T> {
    return this.#settle(() => {
      if (!this.#isOpen) throw errors.refused('not open. Call open() first');
      return operation();
    });
  }

  #settle<T>(operation: () => T): Promise<T> {
    try {
      return Promise.resolve(operation());
    } catch (error) {
      return Promise.reject(error);
    }
  }
}

/**
 * An in-memory store, for tests, simulations and nodes that may lose their data.
 *
 * The data stay in the returned object across `close` and `open`, so a restart can be tested. Nothing survives the
 * process, regardless of `sync`. Operations take effect synchronously. Each store models one disk: it belongs to one
 * node and cannot be opened twice at a time.
 */
export function memoryStorage(): Storage {
  return new MemoryStorage();
}
