/** What `KvClient` and `KvStateMachine` exchange beyond `KvCommand` and `KvQuery`. All of it is JSON. */

import type { AccessCommand, AccessResult, RequestAs } from './access/types.js';
import type { EtcdRead, EtcdWrite } from './etcd/types.js';
import type { JsonValue } from './json.js';
import type { DeliveryCondition, InNamespace, KvQueueQuery, QueueStep } from './recipes/queue/types.js';
import { queueVersionOf } from './recipes/queue/version.js';
import type { KvRateResult, RateCommand } from './recipes/rate/command.js';
import type { KvLimits } from './store/limits.js';
import type { KvCondition, KvOperation } from './txn-types.js';
import type { KvCommand, KvEntry, KvEvent, KvQuery } from './types.js';
import { since } from './versions.js';

/**
 * With an `encoding`, the value is a string: bytes in base64, or the text of JSON exactly as it is stored. The latter
 * is only in `set` steps and in the answers to a `KvTextQuery`.
 */
export interface WireValue {
  readonly value: JsonValue;
  readonly encoding?: 'base64' | 'json';
}

/** Asks for JSON values as their text, or for null in place of each value. */
export type KvTextQuery = KvQuery & {
  readonly values?: 'text' | 'none';
  /** Asks a range for the `deadline` of each key that has a lease. */
  readonly deadlines?: boolean;
};

export type WireEntry = KvEntry &
  WireValue & {
    /** The elapsed time at which the key's TTL ends. Null if it has ended, or if the key has another kind of lease. */
    readonly deadline?: number | null;
  };
export type WireEvent = KvEvent & Pick<WireValue, 'encoding'>;
export type WireCondition = (KvCondition | DeliveryCondition) & Pick<WireValue, 'encoding'>;
export type WireOperation = (KvOperation | QueueStep) & Pick<WireValue, 'encoding'>;

export interface TxnCommand {
  readonly type: 'txn';
  readonly if?: readonly WireCondition[];
  readonly then?: readonly WireOperation[];
  readonly else?: readonly WireOperation[];
  /** From application version 5: grants a lease with this TTL before the steps of `then`, which name it as `newLease`. */
  readonly grantMs?: number;
}

export const newLease = 'new';

export interface TxnOutcome {
  readonly ok: boolean;
  readonly results: readonly unknown[];
  /** The id of the lease that the transaction has granted, if it has `grantMs` and its conditions held. */
  readonly lease?: string;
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

/** Null returns a limit to its default. */
export type KvLimitChanges = { readonly [Name in keyof KvLimits]?: number | null };

/** The commands of application version 3. */
export type Version3Command =
  | ({ readonly type: 'limit' } & KvLimitChanges)
  | RateCommand
  | AccessCommand
  /** A member announces the map size that it can hold. */
  | {
      readonly type: 'memberQuota';
      readonly member: string;
      readonly quotaBytes: number;
      readonly members: readonly string[];
    };

/**
 * Makes all later sequence numbers greater than `sequence`, so that new keys and jobs sort after those imported from
 * another cluster. Needs application version 5.
 */
export interface RaiseSequenceCommand {
  readonly type: 'raiseSequence';
  readonly sequence: number;
}

export type MapCommand = KvCommand | Version2Command | Version3Command | RaiseSequenceCommand;

/** The result of each command that only `KvClient` sends. */
export interface CommandResults {
  readonly txn: TxnOutcome;
  /** The shape depends on the request: see `EtcdResults`. */
  readonly etcd: object;
  readonly grant: { readonly ok: true; readonly id: string };
  readonly keepAlive: { readonly ok: boolean };
  readonly revoke: { readonly ok: true; readonly existed: boolean; readonly deleted: number };
  readonly compact: { readonly ok: true };
  readonly limitHistory: { readonly ok: true };
  readonly limit: { readonly ok: true };
  readonly rate: KvRateResult;
  readonly access: AccessResult;
  readonly memberQuota: { readonly ok: true };
  readonly raiseSequence: { readonly ok: true };
}

/** The size of the map, and the limits that hold on the member that answers. */
export interface KvUsage {
  readonly keys: number;
  readonly leases: number;
  /** The size of all keys and values, plus the memory overhead of each key and lease. */
  readonly bytes: number;
  /**
   * The part of `bytes` that the quota limits: all but the results, claims and failure records of jobs. Absent if the
   * member is older than 0.5.
   */
  readonly countedBytes?: number;
  /** The size of the change history on this member, which the quota does not count. */
  readonly historyBytes: number;
  readonly limits: KvLimits;
}

/** Marks a query whose answer is not serialized. JSON drops the mark, so no remote client can set it. */
export const inProcess: unique symbol = Symbol.for('@raft/kv.inProcess');

export interface EtcdQuery {
  readonly type: 'etcd';
  readonly request: EtcdRead;
  readonly [inProcess]?: true;
}

/** A long scan sets `isGrown` to whether it has raised the `limit` by itself. The page then has `boundsGrown: true`. */
type KeysQuery = KvTextQuery & { readonly isGrown?: boolean };

export type MapQuery =
  | KeysQuery
  | { readonly type: 'leases'; readonly after?: string }
  | { readonly type: 'history' }
  | { readonly type: 'usage' }
  /** Lists the largest keys, prefixes and queues under `prefix`. */
  | { readonly type: 'sizes'; readonly prefix: string }
  | ({ readonly type: 'queue' } & KvQueueQuery & InNamespace)
  | { readonly type: 'access'; readonly [inProcess]?: true }
  | EtcdQuery;

/** The compiler demands a row for every command that is newer than `set`, `cas` and `delete`. */
const versionOfType: ReadonlyMap<unknown, number> = new Map(
  Object.entries({
    txn: since.transactions,
    etcd: since.transactions,
    grant: since.transactions,
    keepAlive: since.transactions,
    revoke: since.transactions,
    compact: since.transactions,
    limitHistory: since.transactions,
    limit: since.clusterLimits,
    memberQuota: since.clusterLimits,
    rate: since.rateLimits,
    access: since.users,
    as: since.users,
    raiseSequence: since.raiseSequence,
  } satisfies Record<Exclude<MapCommand | RequestAs, KvCommand>['type'], number>),
);

/**
 * Returns the application version that a command needs. Never add a field to `set`, `cas` or `delete`: members of
 * version 1 would ignore it and diverge. Add a new command type instead.
 */
export function versionOf(command: unknown): number {
  const type = (command as { readonly type?: unknown } | null | undefined)?.type;
  if (type === 'as' && Object((command as RequestAs).request).type !== 'as') {
    return Math.max(since.users, versionOf((command as RequestAs).request));
  }
  if (type === 'etcd' && (command as { readonly request?: { readonly op?: unknown } }).request?.op === 'disarm') {
    return since.clusterLimits;
  }
  if (type === 'txn') {
    const { if: conditions, then, else: otherwise, grantMs } = command as TxnCommand;
    if (grantMs !== undefined) return since.leasedTransactions;
    return Math.max(versionOfList(conditions), versionOfList(then), versionOfList(otherwise));
  }
  return versionOfType.get(type) ?? 1;
}

/** Whether a condition or step belongs to a queue. No others have a `queue` field. */
export function isOfQueue<T>(item: T): item is Extract<T, { readonly queue: string }> {
  return (item as { readonly queue?: unknown } | null | undefined)?.queue !== undefined;
}

/** Whether a condition counts only a part of the keys with its prefix. */
export function hasBounds(item: Readonly<Record<string, unknown>> | null | undefined): boolean {
  return item?.count !== undefined && item.type === undefined && (item.start ?? item.end) !== undefined;
}

function versionOfList(list: unknown): number {
  let version: number = since.transactions;
  for (const item of Array.isArray(list) ? list : []) {
    if (item?.queue !== undefined) version = Math.max(version, queueVersionOf(item));
    else if (hasBounds(item)) version = Math.max(version, since.boundedCounts);
    else if (item?.encoding === 'json') version = Math.max(version, since.unparsedValues);
  }
  return version;
}
