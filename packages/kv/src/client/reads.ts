import type { ReadOptions } from '@raft/core';
import type { KvLeaseStatus } from '../txn-types.js';
import type { KvQuery } from '../types.js';
import { rules } from './arguments.js';
import type { KvReadOptions } from './call-types.js';
import { type KvNode, query } from './node.js';

type ListedLease = Omit<KvLeaseStatus, 'remainingMs'>;

/** Moves `options.revision` into the query. Callers may give it in either argument, but the node has no such option. */
export async function readAt<A>(node: KvNode, asked: KvQuery, options: KvReadOptions | undefined): Promise<A> {
  if (options?.revision === undefined) return (await query<A>(node, asked, options)).value;
  const { revision } = options;
  if ((asked.revision ?? revision) !== revision) {
    throw rules.read.error(`was given two revisions, ${asked.revision} and ${revision}: give one`);
  }
  return (await query<A>(node, { ...asked, revision }, rules.read.pick(options))).value;
}

export async function* allLeases(node: KvNode, options: ReadOptions | undefined): AsyncGenerator<ListedLease, void> {
  for (let after = ''; ; ) {
    const { value: page } = await query<ListedLease[]>(node, { type: 'leases', after }, options);
    if (page.length === 0) return;
    yield* page;
    after = page.at(-1)!.id;
  }
}
