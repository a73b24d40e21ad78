import { RaftError } from '@raft/base';
import { defaultLimit, pageKeysOf } from '../../native/compile.js';
import { keyAfter } from '../../store/key-range.js';
import type { KvCondition, KvOperation } from '../../txn-types.js';
import type { KvEntry, KvKeys, KvPage } from '../../types.js';
import { rules } from '../arguments.js';
import { txnToWire } from '../bytes.js';
import { withCompleteGuards } from '../lock-guard.js';
import { checked, notProposed } from '../node.js';
import { pagesOf } from '../pages.js';
import { withOwnValue } from '../plain-value.js';
import { countWith, getWith, pageWith } from './own-writes.js';
import type { PageQuery, Snapshot } from './snapshot.js';
import type { KvTransaction } from './types.js';

const readSteps: readonly unknown[] = ['get', 'range', 'count', 'timeToLive'];

/** A promise that tells whether it was awaited. `await` calls `then` of a subclass, but not of a plain promise. */
class Read<T> extends Promise<T> {
  static override readonly [Symbol.species] = Promise;
  isAwaited = false;

  override then<A = T, B = never>(
    onValue?: ((value: T) => A | PromiseLike<A>) | null,
    onError?: ((reason: unknown) => B | PromiseLike<B>) | null,
  ): Promise<A | B> {
    this.isAwaited = true;
    return super.then(onValue, onError);
  }
}

/** One run of the callback of `transact`. Provides its `tx`, and collects its reads, writes and conditions. */
export class Run {
  readonly steps: KvOperation<unknown>[] = [];
  readonly required: KvCondition<unknown>[] = [];
  readonly #reads: { readonly call: string; readonly read: Read<unknown>; isPending: boolean }[] = [];
  /** The last key of each page that the default limit has truncated, unless the callback has read the next page. */
  readonly #cuts = new Set<string>();
  #isOver = false;

  /** The methods of `tx` work without `this`, so that the callback can destructure them. */
  readonly #tx: Record<keyof KvTransaction, (...args: never[]) => unknown> = {
    get: (key: string, options: undefined) =>
      this.#read(`get('${String(key)}')`, (steps) => {
        rules.txRead.check(options);
        if (typeof key !== 'string') throw rules.get.error('is not valid: a key must be a string');
        return getWith(this.snapshot, steps, key);
      }),
    range: (range: object = {}, options: undefined) =>
      this.#read('range()', (steps) => {
        rules.txRead.check(options);
        return this.#page(steps, { ...rules.txRange.check(range) });
      }),
    scan: (range: object = {}, options: undefined) => {
      rules.txRead.check(options);
      return this.#scan([...this.steps], { ...rules.txScan.check(range) });
    },
    count: (keys: string | KvKeys = '', options: undefined) =>
      this.#read('count()', (steps) => {
        rules.txRead.check(options);
        const range = typeof keys === 'string' ? { prefix: keys } : { ...rules.txCount.required(keys) };
        return countWith(this.snapshot, steps, range);
      }),
    set: (key: string, value: unknown, expiry: object) =>
      this.#write('set', { ...rules.txExpiry.check(expiry), type: 'set', key, value }),
    delete: (key: string, options: undefined) => {
      rules.txDelete.check(options);
      this.#write('delete', { type: 'delete', key });
    },
    increment: (key: string, by = 1, expiry?: object) =>
      this.#write('increment', { ...rules.txExpiry.check(expiry), type: 'increment', key, by }),
    add: (step: KvOperation<unknown>) => {
      if (readSteps.includes(step?.type)) {
        throw notProposed('tx.add takes a step that writes. Read with tx.get or tx.range');
      }
      this.#write('add', step);
    },
    require: (given: KvCondition<unknown>) => {
      this.#checkOpen('require');
      const txn = withCompleteGuards({ if: [withOwnValue(given)] });
      checked(txnToWire(txn));
      this.required.push(txn.if![0]!);
    },
  };

  constructor(readonly snapshot: Snapshot) {}

  /**
   * Calls the transaction's callback, and returns its result. Throws if the callback throws, leaves a read
   * unawaited, or has seen only a part of a range for which it gave no limit.
   */
  async call<V, R>(work: (tx: KvTransaction<V>) => R | PromiseLike<R>): Promise<R> {
    try {
      // The values' type is the caller's assertion, as in `KvClient`.
      const result = await work(this.#tx as KvTransaction<V>);
      const forgotten = this.#reads.find(({ read, isPending }) => isPending || !read.isAwaited);
      if (forgotten !== undefined) {
        throw notProposed(`the function of transact has returned without awaiting tx.${forgotten.call}`);
      }
      if (this.#cuts.size === 0) return result;
    } catch (cause) {
      // An error such as "no such account" is a decision on a part of the keys too.
      throw this.#cuts.size === 0 ? cause : cutPage(cause);
    } finally {
      this.end();
    }
    throw cutPage();
  }

  end(): void {
    this.#isOver = true;
  }

  async #page(steps: readonly KvOperation<unknown>[], asked: PageQuery): Promise<KvPage<unknown>> {
    const { start, end } = pageKeysOf(asked);
    for (const cut of this.#cuts) if (start <= keyAfter(cut) && (end === null || cut <= end)) this.#cuts.delete(cut);
    const page = await pageWith(this.snapshot, steps, asked);
    if (asked.limit === undefined && page.next !== null) this.#cuts.add(page.next);
    return page;
  }

  /**
   * Implements `tx.scan`. Every page reflects only `steps`, the writes made before the scan began, so a loop that adds
   * keys does not iterate over them.
   */
  async *#scan(steps: readonly KvOperation<unknown>[], range: PageQuery): AsyncGenerator<KvEntry<unknown>, void> {
    // Keep the page size fixed if the transaction has writes. Pages must not grow while it can still commit, and
    // `pagesOf` would count its own writes, which fill pages but are not reads.
    const keys = steps.length === 0 ? range : { ...range, limit: range.limit ?? defaultLimit };
    for await (const page of pagesOf(keys, (rest) => this.#read('scan()', () => this.#page(steps, rest)))) {
      yield* page.entries;
    }
  }

  #read<T>(call: string, start: (steps: readonly KvOperation<unknown>[]) => Promise<T>): Promise<T> {
    const reading = (async () => {
      this.#checkOpen(call);
      return start([...this.steps]);
    })();
    if (this.#isOver) return reading;
    const noted = { call, read: new Read<T>((resolve) => resolve(reading)), isPending: true };
    const settled = (): void => {
      noted.isPending = false;
    };
    reading.then(settled, settled);
    // `call` reports a read that was not awaited, so its failure must not also be an unhandled rejection.
    Promise.prototype.then.call(noted.read, undefined, () => {});
    this.#reads.push(noted);
    return noted.read;
  }

  #write(call: string, given: KvOperation<unknown>): void {
    this.#checkOpen(call);
    const step = withOwnValue(given);
    checked(txnToWire({ then: [step] }));
    this.steps.push(step);
  }

  #checkOpen(call: string): void {
    if (!this.#isOver) return;
    throw notProposed(`tx.${call} was called after its transaction had ended. Await all work within the function`);
  }
}

function cutPage(cause?: unknown): RaftError {
  const message = `tx.range gave only the first ${defaultLimit} keys of its range; nothing was changed. Use tx.scan or tx.count for all keys, or give tx.range a limit`;
  return new RaftError('RAFT_LIMIT_EXCEEDED', message, { cause, details: { limit: 'page', max: defaultLimit } });
}
