import { RaftError, type WatchBatch, type WatchOptions } from '@raft/core';
import { watchProblem } from '../checks/queries.js';
import { keyAfter } from '../store/key-range.js';
import type { KvEvent, KvKeys, KvPage } from '../types.js';
import { fromWire } from './bytes.js';
import { type KvNode, query } from './node.js';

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
  const { from, signal, initial = false, ...keys } = options ?? {};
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

  async function* batches(): Batches<V> {
    if (changes === undefined) {
      const current = await currentEntries<V>(node, keys, call);
      yield current;
      if (isClosed) return;
      changes = open(current.index + 1);
    }
    for await (const { events, index } of changes) yield { events: events.map(fromWire), index };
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

/** All pages at the revision of the first. */
async function currentEntries<V>(
  node: KvNode,
  { key, ...keys }: Pick<KvWatchOptions, 'key' | keyof KvKeys>,
  call: Pick<WatchOptions, 'signal'>,
): Promise<WatchBatch<KvEvent<V>>> {
  const range = {
    type: 'range',
    limit: 1_000,
    ...(key === undefined ? keys : { start: key, end: keyAfter(key) }),
  } as const;
  const events: KvEvent<V>[] = [];
  const { value: first, index } = await query<KvPage<V>>(node, range, call);
  for (let page = first; ; ) {
    for (const { key, value, version } of page.entries.map(fromWire)) events.push({ type: 'put', key, value, version });
    if (page.next === null) return { events, index };
    const next = { ...range, after: page.next, revision: index };
    page = (await query<KvPage<V>>(node, next, { ...call, consistency: 'local' })).value;
  }
}

/** Makes `return` end the source first: a generator would queue it behind a `next` that may wait forever. */
function closing<T>(
  generator: AsyncGenerator<T, void>,
  close: () => Promise<unknown> | undefined,
): AsyncGenerator<T, void> {
  const finish = generator.return.bind(generator);
  generator.return = async (value) => (await Promise.all([close(), finish(value)]))[1];
  return generator;
}
