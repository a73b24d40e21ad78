import type { WireValue } from '@raft/kv/etcd';

/** A key of an export, with its value. */
export type Pair = WireValue & {
  readonly key: string;
  /** What was left of the key's time to live. */
  readonly ttlMs?: number;
  /** Only for the record of a completed job: how long before the export the job had ended. */
  readonly ageMs?: number;
};
