/** What `KvClient` and `KvStateMachine` exchange beyond `KvCommand` and `KvQuery`. All of it is JSON. */
import type { EtcdRead, EtcdWrite } from './etcd/types.js';
import type { JsonValue } from './json.js';
import type { KvCondition, KvOperation } from './txn-types.js';
import type { KvEntry, KvEvent, KvQuery } from './types.js';

/** With `encoding`, the value is bytes in base64. */
export interface WireValue {
  readonly value: JsonValue;
  readonly encoding?: 'base64';
}

export type WireEntry = KvEntry & WireValue;
export type WireEvent = KvEvent & Pick<WireValue, 'encoding'>;
export type WireCondition = KvCondition & Pick<WireValue, 'encoding'>;
export type WireOperation = KvOperation & Pick<WireValue, 'encoding'>;

export interface TxnCommand {
  readonly type: 'txn';
  readonly if?: readonly WireCondition[];
  readonly then?: readonly WireOperation[];
  readonly else?: readonly WireOperation[];
}

export interface TxnOutcome {
  readonly ok: boolean;
  readonly results: readonly unknown[];
}

/** The commands of application version 2. */
export type Version2Command =
  | TxnCommand
  | { readonly type: 'etcd'; readonly request: EtcdWrite }
  | { readonly type: 'grant'; readonly ttlMs: number }
  | { readonly type: 'keepAlive'; readonly lease: string }
  | { readonly type: 'revoke'; readonly lease: string }
  | { readonly type: 'compact'; readonly revision: number }
  | { readonly type: 'limitHistory'; readonly maxChanges?: number; readonly maxBytes?: number };

export type WireQuery =
  | KvQuery
  | { readonly type: 'leases'; readonly after?: string }
  | { readonly type: 'history' }
  | { readonly type: 'etcd'; readonly request: EtcdRead };

const version2Types: ReadonlySet<unknown> = new Set<Version2Command['type']>([
  'txn',
  'etcd',
  'grant',
  'keepAlive',
  'revoke',
  'compact',
  'limitHistory',
]);

/** New behaviour needs a new type: version 1 ignores the fields of `set`, `cas` and `delete` that it does not know. */
export function isVersion2(command: unknown): command is Version2Command {
  return version2Types.has((command as { readonly type?: unknown } | null | undefined)?.type);
}
