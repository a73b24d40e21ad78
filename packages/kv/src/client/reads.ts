import type { ReadOptions, ReadResult } from '@raft/base';
import type { KvLeaseStatus } from '../txn-types.js';
import type { KvPage, KvQuery, KvRange } from '../types.js';
import { rules } from './arguments.js';
import { pageFromWire } from './bytes.js';
import type { KvReadOptions } from './call-types.js';
import { type KvNode, query } from './node.js';

type ListedLease = Omit<KvLeaseStatus, 'remainingMs'>;

export async function readAt<A>(node: KvNode, asked: KvQuery, options: KvReadOptions | undefined): Promise<A> {
  return (await resultAt<A>(node, asked, options)).value;
}

/** Returns a function that reads the pages of one range, all at the revision of the first. */
export function pageReader<V>(
  node: KvNode,
  options: KvReadOptions | undefined,
): (range: Omit<KvRange, 'type'>) => Promise<KvPage<V>> {
  let at: { readonly revision: number } | undefined;
  return async (range) => {
    const { value, index } = await resultAt<KvPage<V>>(node, { ...range, ...at, type: 'range' }, options);
    at ??= { revision: range.revision ?? options?.revision ?? index };
    return pageFromWire(value);
  };
}

/** A scan with wrong arguments throws where its other errors do, in the loop. */
export async function* failedScan(error: unknown): AsyncGenerator<never, void> {
  yield await Promise.reject(error);
}

/** Moves `options.revision` into the query. Callers may give it in either argument, but the node has no such option. */
function resultAt<A>(node: KvNode, asked: KvQuery, options: KvReadOptions | undefined): Promise<ReadResult<A>> {
  if (options?.revision === undefined) return query<A>(node, asked, options);
  const { revision } = options;
  if ((asked.revision ?? revision) !== revision) {
    throw rules.read.error(`was given two revisions, ${asked.revision} and ${revision}: give one`);
  }
  return query<A>(node, { ...asked, revision }, rules.read.pick(options));
}

export async function* allLeases(node: KvNode, options: ReadOptions | undefined): AsyncGenerator<ListedLease, void> {
  for (let after = ''; ;) {
    const { value: page } = await query<ListedLease[]>(node, { type: 'leases', after }, options);
    if (page.length === 0) return;
    yield* page;
    after = page.at(-1)!.id;
  }
}
