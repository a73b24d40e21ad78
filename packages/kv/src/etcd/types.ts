/**
 * The requests and results of etcd's protocol, as JSON. A key is a byte string: one character per byte, so that strings
 * compare as bytes do. A value is text: see `textOfBytes` and `bytesOfText`. A revision is a change number, and a lease
 * id is '' for none.
 */
import type { Denial } from '../access/types.js';

/** An `end` of '' means `key` alone, and '\0' every key from `key` on. */
export interface EtcdKeys {
  readonly key: string;
  readonly end: string;
}

export interface EtcdPair {
  readonly key: string;
  readonly text: string;
  readonly created: number;
  readonly modified: number;
  readonly writes: number;
  readonly lease: string;
}

export type EtcdField = keyof EtcdPair;

/** A range request. In each numeric field, 0 means "not set". */
export interface EtcdRange extends EtcdKeys {
  readonly op: 'range';
  readonly limit: number;
  readonly revision: number;
  readonly order: 'none' | 'ascending' | 'descending';
  readonly sortBy: Exclude<EtcdField, 'lease'>;
  readonly keysOnly: boolean;
  readonly countOnly: boolean;
  readonly minModified: number;
  readonly maxModified: number;
  readonly minCreated: number;
  readonly maxCreated: number;
}

/** Writes a key. A null `text` keeps the key's current value, and a null `lease` keeps its lease. */
export interface EtcdPut {
  readonly op: 'put';
  readonly key: string;
  readonly text: string | null;
  readonly lease: string | null;
  readonly previous: boolean;
}

export interface EtcdDelete extends EtcdKeys {
  readonly op: 'delete';
  readonly previous: boolean;
}

export interface EtcdCompare extends EtcdKeys {
  readonly field: Exclude<EtcdField, 'key'>;
  readonly is: '=' | '!=' | '<' | '>';
  /** A stored value for the field `text`, and otherwise a decimal integer. */
  readonly operand: string;
}

export interface EtcdTxn {
  readonly op: 'txn';
  readonly compare: readonly EtcdCompare[];
  readonly success: readonly EtcdOperation[];
  readonly failure: readonly EtcdOperation[];
}

export type EtcdOperation = EtcdRange | EtcdPut | EtcdDelete | EtcdTxn;

/**
 * The result of an operation. For a range, `pairs` are the keys that were read, and `count` is the number of keys in
 * the range. For a write, `pairs` are the previous values if requested, and `count` is the number of keys written or
 * deleted.
 */
export type EtcdOutcome = { readonly revision: number } & (
  | {
      readonly op: 'range' | 'put' | 'delete';
      readonly pairs: readonly EtcdPair[];
      readonly count: number;
      readonly more: boolean;
    }
  | { readonly op: 'txn'; readonly succeeded: boolean; readonly outcomes: readonly EtcdOutcome[] }
);

export type EtcdWrite =
  | EtcdOperation
  | { readonly op: 'compact'; readonly revision: number }
  | { readonly op: 'grant'; readonly lease: string; readonly ttlMs: number }
  | { readonly op: 'revoke' | 'keepAlive' | 'timeToLive'; readonly lease: string }
  /** Clears the alarm that was raised when the quota rejected a write. */
  | { readonly op: 'disarm' }
  /** Records a member's client URL, and forgets those of all but `members`. */
  | { readonly op: 'advertise'; readonly member: string; readonly url: string; readonly members: readonly string[] };

export type EtcdRead =
  | EtcdRange
  | EtcdTxn
  | { readonly op: 'status' | 'leases' | 'clientUrls' | 'watches' }
  | { readonly op: 'leaseKeys'; readonly lease: string };

export interface EtcdEvent {
  readonly key: string;
  readonly revision: number;
  /** Null for a deletion. */
  readonly pair: EtcdPair | null;
  readonly previous: EtcdPair | null;
}

/** Lets the etcd server open watches on the change history of the member in its own process. */
export interface EtcdWatchSource {
  /**
   * Changes up to this revision will soon be too old for snapshots, so a watch may be unable to resume from them after
   * a restart. See `History.agingNumber`.
   */
  readonly agingRevision?: number;
  readonly revision: number;
  /** Why the source's principal may not watch these keys; undefined if it may. */
  denial(keys: EtcdKeys): EtcdFailed | undefined;
  /** `notify` is called while an entry is applied, so it must defer its call of `take`. */
  open(keys: EtcdKeys, from: number, needsPrevious: boolean, notify: () => void): EtcdCursor;
}

/** A watcher's position in the history. Call `take` until `isCurrent`, and again after each `notify`. */
export interface EtcdCursor {
  /** Whether the cursor has returned every event up to the source's revision. */
  readonly isCurrent: boolean;
  /**
   * Returns the events of complete revisions, with `through` if more may follow. Returns `oldest` instead if the next
   * revision was compacted, and a failure if permission is denied.
   */
  take():
    | { readonly events: readonly EtcdEvent[]; readonly through: number | undefined }
    | { readonly oldest: number }
    | EtcdFailed;
  close(): void;
}

/** The result of each request, besides the current `revision`. */
export interface EtcdResults extends Record<EtcdOperation['op'], EtcdOutcome> {
  readonly compact: object;
  readonly grant: { readonly lease: string };
  readonly revoke: object;
  /** `ttlMs` is the TTL of the renewed lease, or 0 if the lease has already ended. */
  readonly keepAlive: { readonly ttlMs: number };
  readonly timeToLive: { readonly status: { readonly ttlMs: number; readonly remainingMs: number } | null };
  readonly advertise: object;
  readonly disarm: object;
  /**
   * `bytes` is the size that counts towards the quota, or 0 for a user who is restricted to some keys. `compacted` is
   * the revision of the last compaction by a client, or 0. For `isFull`, see `MapState.isFull`.
   */
  readonly status: { readonly bytes: number; readonly compacted: number; readonly isFull: boolean };
  /** Only for a caller in the member's own process. */
  readonly watches: { readonly watches?: EtcdWatchSource };
  readonly leases: { readonly leases: readonly string[] };
  readonly clientUrls: { readonly urls: readonly (readonly [member: string, url: string])[] };
  readonly leaseKeys: { readonly keys: readonly string[] };
}

export type EtcdResult<Op extends keyof EtcdResults> = EtcdResults[Op] & { readonly revision: number };

export type EtcdFailure =
  | Denial
  | 'compacted'
  | 'futureRevision'
  | 'keyNotFound'
  | 'leaseNotFound'
  | 'leaseExists'
  | 'resultTooLarge'
  | 'limitExceeded'
  | 'quotaExceeded';

/**
 * The result of a request that has failed and changed nothing. The failure is returned instead of thrown: the client's
 * session caches the returned value, so a retry of the command gets exactly the same failure.
 */
export interface EtcdFailed {
  readonly failure: EtcdFailure;
}
