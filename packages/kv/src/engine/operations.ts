/**
 * The operations that the native protocol and etcd's compile to. They contain no protocol's syntax, results or error
 * texts.
 */

import type { JsonValue } from '../json.js';
import type { Scale } from '../store/change.js';
import type { KeyRange } from '../store/key-range.js';
import type { Pair } from '../store/record.js';
import type { KvComparison, KvLeaseStatus } from '../txn-types.js';
import type { Moment } from './lease-times.js';
import type { Meter } from './meter.js';

export type Keys =
  | { readonly kind: 'one'; readonly key: string }
  /** A range in the map's own key order, which compares UTF-16 code units. */
  | { readonly kind: 'range'; readonly range: KeyRange }
  /** In the order of the keys' bytes. The bounds are byte strings: see `byte-keys.ts`. */
  | { readonly kind: 'byteRange'; readonly range: KeyRange };

export type NumberField = 'version' | 'created' | 'modified' | 'writes';

export type Condition = { readonly is: KvComparison } & (
  | { readonly on: 'count'; readonly keys: Keys; readonly operand: number }
  /** Holds if the comparison holds for every key. If no key exists, the operand is compared with 0. */
  | { readonly on: NumberField | 'lease'; readonly keys: Keys; readonly operand: number | bigint }
  /** Holds if the bytes of every selected key's value compare with `operand` as required. False if no key exists. */
  | { readonly on: 'bytes'; readonly keys: Keys; readonly operand: string }
  /**
   * Compares one key's value with JSON, or with bytes if `operand` is a string. JSON never equals bytes. For an absent
   * key, only `!=` holds.
   */
  | { readonly on: 'value'; readonly key: string; readonly operand: { readonly json: JsonValue } | string }
  /** A condition that a recipe evaluates itself, from the keys under `prefix`. */
  | { readonly on: 'recipe'; readonly prefix: string; holds(): boolean }
);

export interface Read {
  readonly op: 'read';
  readonly keys: Keys;
  /** The past revision to read. Default: the current state. */
  readonly at?: { readonly scale: Scale; readonly revision: number } | undefined;
  /** The maximum number of keys to return. */
  readonly limit: number;
  /**
   * Ends the page once the total length of its values, or of its keys, exceeds this. The pair that exceeds it is
   * included.
   */
  readonly maxLength?: number;
  /** Reads in descending key order. Supported only if `keys.kind` is `range`. */
  readonly reverse?: boolean;
  /** Whether the outcome's `count` is wanted. */
  readonly counts?: boolean;
  readonly omitsValues?: boolean;
  /**
   * Filters on numeric fields of the records: a key is returned only if each `field` is from `min` to `max`, inclusive.
   */
  readonly within?: readonly (readonly [field: NumberField, min: number, max: number])[];
  /** The sort is stable, so ties stay in key order. Only the first `among` keys are sorted. */
  readonly sort?:
    | { readonly by: NumberField | 'key' | 'bytes'; readonly descending: boolean; readonly among: number }
    | undefined;
}

/** The id of a lease, '' for none, or the time to live of a new lease for this key alone. */
export type Expiry = string | { readonly ttlMs: number; readonly kind: 'ttl' | 'claim' };

export type Write =
  /** Writes a key. A null `value` keeps the key's current value, and a null `expiry` keeps its lease. */
  | {
      readonly op: 'put';
      readonly key: string;
      readonly value: string | null;
      readonly expiry: Expiry | null;
      readonly returnsPrevious?: boolean;
    }
  | { readonly op: 'append'; readonly prefix: string; readonly value: string; readonly expiry: Expiry }
  | { readonly op: 'increment'; readonly key: string; readonly by: number; readonly expiry: Expiry }
  | { readonly op: 'delete'; readonly keys: Keys; readonly returnsPrevious?: boolean }
  /** A recipe's own step, which reads and writes only keys with the prefix. `place` is its position in the command. */
  | {
      readonly op: 'recipe';
      readonly prefix: string;
      /** A lease to which the step may attach keys. */
      readonly lease?: string | undefined;
      run(moment: Moment, meter: Meter, place: number): object;
    }
  /** Creates a lease with the id `lease`. If that is '', the engine chooses the id. */
  | { readonly op: 'grant'; readonly lease: string; readonly ttlMs: number }
  | { readonly op: 'renew'; readonly lease: string }
  /** `order` is the order in which the lease's keys are deleted. */
  | { readonly op: 'revoke'; readonly lease: string; readonly order: 'keys' | 'bytes'; readonly mustExist: boolean }
  /**
   * Reads the remaining time of a lease, or of the first key's lease. It counts as a write because cluster time is only
   * known at a log entry.
   */
  | { readonly op: 'timeLeft'; readonly of: string | Keys };

/** An if-then-else step. All conditions, also those of inner branches, see the state before the first write. */
export interface Branch<Leaf> {
  readonly op: 'branch';
  readonly conditions: readonly Condition[];
  readonly ifHeld: readonly Step<Leaf>[];
  readonly otherwise: readonly Step<Leaf>[];
}

export type Step<Leaf = Read | Write> = Leaf | Branch<Leaf>;

export interface Program<Leaf = Read | Write> {
  readonly root: Step<Leaf>;
  /** Checks the keys and leases of all puts before any step runs, which decides which of several errors is reported. */
  readonly checksPutsFirst?: boolean;
  /** Called with the pairs of each outcome. Throws if the result has become too large for the protocol. */
  readonly checkResult?: (pairs: readonly Pair[], step: Read | Write) => void;
  /** Called once the quota has admitted the changes. If it throws, they are rolled back. */
  readonly beforeCommit?: (outcome: Outcome) => void;
}

/** The result of a step. Fields that do not apply to the step are empty. */
export interface Outcome {
  /** The pairs that were read, or the previous ones of a write if they were asked for. */
  readonly pairs: readonly Pair[];
  /** The number of keys in the range, or that existed and were replaced or deleted. */
  readonly count: number;
  /** There are pairs after the page. */
  readonly more: boolean;
  /** The map's revision after the step, as etcd's protocol counts it: see `Store.changeNumber`. */
  readonly number: number;
  /** For a branch: whether its conditions held. For `renew` and `revoke`: whether the lease was still alive. */
  readonly held: boolean;
  /** The outcomes of a branch's steps. */
  readonly outcomes: readonly Outcome[];
  /** The key of an `append`, or the id of a `grant`. */
  readonly name: string;
  /** The sequence number of an `append`, the value after an `increment`, or the time to live after a `renew`. */
  readonly value: number;
  readonly lease: KvLeaseStatus | null;
  /** The result of a recipe's step. */
  readonly result: object | null;
}

/** Work that can pause at each `yield`. A query yields to the event loop there; a command runs without pausing. */
export type Sliced<T> = Generator<void, T, void>;

export function atOnce<T>(work: Sliced<T>): T {
  for (;;) {
    const next = work.next();
    if (next.done === true) return next.value;
  }
}
