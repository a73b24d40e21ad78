import { RaftError, type ReadResult, type WatchBatch, type WatchOptions } from '@raft/base';
import { watchProblem } from '../requests/query-checks.js';
import { keyAfter } from '../store/key-range.js';
import type { KvEvent, KvKeys, KvPage, KvRange } from '../types.js';
import { fromWire } from './bytes.js';
import { countOfNothing, type KvNode, query } from './node.js';

/** Give either `key`, or a `prefix` or other range. */
export interface KvWatchOptions extends KvKeys, Pick<WatchOptions, 'signal'> {
  readonly key?: string;
  /** The first revision, inclusive. Default: the first change that the node applies after the call. */
  readonly from?: number;
  /** Begins with a `put` for each key that exists, in the order of the keys. Excludes `from`. Default false. */
  readonly initial?: boolean;
}

type Batches<V> = AsyncGenerator<WatchBatch<KvEvent<V>>, void>;

export function watchBatches<V>(node: KvNode, options: KvWatchOptions): Batches<V> {
  const { from, signal, initial = false, ...keys } = options;
  const problem = initial && from !== undefined ? 'give either from or initial' : watchProblem(keys);
  if (problem !== undefined) throw new RaftError('RAFT_INVALID_COMMAND', `the watch is not valid: ${problem}`);
  if (node.watch === undefined) {
    throw new RaftError('RAFT_INVALID_COMMAND', 'this client cannot watch: give it a node that has a watch method');
  }
  const call = signal === undefined ? {} : { signal };
  const open = (first: number | undefined): Batches<V> =>
    node.watch!(keys, first === undefined ? call : { ...call, from: first });
  let changes = initial ? undefined : open(from);
  let isClosed = false;
  // A watch opened after the node has stopped must throw. If it ended silently, a loop that reopens it would spin.
  const holdings = node.holdings?.hasEnded === false ? node.holdings : undefined;

  async function* batches(): Batches<V> {
    try {
      if (changes === undefined) yield* listingAndFirstChange();
      for await (const batch of changes ?? []) yield decoded(batch);
    } catch (error) {
      if (holdings?.isGraceful !== true || RaftError.from(error).code !== 'RAFT_STOPPED') throw error;
    } finally {
      await changes?.return();
    }
  }

  /**
   * Opens the watch right after the first page, so that changes are not compacted while a slow reader handles the
   * listing.
   */
  async function* listingAndFirstChange(): Batches<V> {
    const range = rangeOf(keys);
    const first = await query<KvPage<V>>(node, range, call);
    if (isClosed) return yield await listing(node, range, first, call);
    changes = open(first.index + 1);
    // A watch opens at its first `next`. Mark the promise as handled, because the reader may stop before awaiting it.
    const firstChange = changes.next();
    firstChange.catch(() => {});
    yield await listing(node, range, first, call);
    const { done, value } = await firstChange;
    if (done !== true) yield decoded(value);
  }

  return closing(batches(), () => {
    isClosed = true;
    return changes?.return();
  });
}

export function watchEvents<V>(node: KvNode, options: KvWatchOptions): AsyncGenerator<KvEvent<V>, void> {
  const batches = watchBatches<V>(node, options);
  async function* events(): AsyncGenerator<KvEvent<V>, void> {
    for await (const batch of batches) {
      for (const event of batch.events) {
        options.signal?.throwIfAborted();
        yield event;
      }
    }
  }
  return closing(events(), () => batches.return());
}

function decoded<V>({ events, index }: WatchBatch<KvEvent<V>>): WatchBatch<KvEvent<V>> {
  return { events: events.map(fromWire), index };
}

function rangeOf({ key, ...keys }: Pick<KvWatchOptions, 'key' | keyof KvKeys>): KvRange {
  return { type: 'range', limit: 1_000, ...(key === undefined ? keys : { start: key, end: keyAfter(key) }) };
}

/** Reads the remaining pages at the revision of the first page, and returns a `put` event for every key. */
async function listing<V>(
  node: KvNode,
  range: KvRange,
  { value: first, index }: ReadResult<KvPage<V>>,
  call: Pick<WatchOptions, 'signal'>,
): Promise<WatchBatch<KvEvent<V>>> {
  const local = { ...call, consistency: 'local' } as const;
  // The response to a later read proves that a remote node has opened the watch. A one-page listing needs an extra read
  // for that.
  if (first.next === null) await query(node, countOfNothing, local);
  const events: KvEvent<V>[] = [];
  for (let page = first; ;) {
    for (const { key, value, version } of page.entries.map(fromWire)) events.push({ type: 'put', key, value, version });
    if (page.next === null) return { events, index };
    page = (await query<KvPage<V>>(node, { ...range, after: page.next, revision: index }, local)).value;
  }
}

/**
 * Makes the generator's `return` also call `close`, which ends its source. On its own, an async generator queues
 * `return` behind a pending `next`, which may wait forever for an event.
 */
export function closing<T>(
  generator: AsyncGenerator<T, void>,
  close: () => Promise<unknown> | undefined,
): AsyncGenerator<T, void> {
  const finish = generator.return.bind(generator);
  generator.return = async (value) => (await Promise.all([close(), finish(value)]))[1];
  return generator;
}
