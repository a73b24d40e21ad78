import { RaftError } from '@raft/core';
import { invalidArgument } from '@raft/core/internal';
import type { Kv } from './keys.js';

export function checkKv(kv: { readonly txn: unknown }): void {
  if (typeof kv?.txn !== 'function') {
    throw invalidArgument('the first argument must be a KvClient: pass new KvClient(node)');
  }
}

/** The client's commands, if they include `needed`. The client may come from an older copy of `@raft/kv` than this package's own. */
export function commandsWith<K extends keyof Kv['commands']>(kv: Kv, needed: K): Pick<Kv['commands'], K> {
  if (kv.commands?.[needed] !== undefined) return kv.commands;
  throw new RaftError(
    'RAFT_UNSUPPORTED_VERSION',
    'the @raft/kv of this client is too old for @raft/coordination. Update it, and @raft/node if the client is from joinCluster: see docs/guides/upgrading.md#updating-the-packages',
    { details: { packages: ['@raft/kv'] } },
  );
}

export const defaultTtlMs = 10_000;
