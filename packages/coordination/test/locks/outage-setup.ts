import { KvClient } from '@raft/kv';
import { clock } from '../../../../tooling/vitest/virtual-clock.ts';
import { failure } from '../support/helpers.ts';

export const ttlMs = 600_000;
export const timeout = (details = {}) => failure('RAFT_TIMEOUT', { indeterminate: true, details });

/** A client whose commands pass through `intercept`, which gets the function that applies one. */
export function intercepted(cluster, intercept) {
  const node = cluster.connection();
  const apply = (command, options) => intercept((own = options) => node.apply(command, own), command);
  return new KvClient({ apply, read: node.read.bind(node), watch: node.watch.bind(node) }, { clock });
}
