/** The steps and conditions of `@raft/kv`, which this package does not depend on. A test keeps the two in agreement. */

interface Expiry {
  readonly ttlMs?: number | undefined;
  readonly lease?: string | undefined;
}

interface Keys {
  readonly prefix?: string | undefined;
  readonly start?: string | undefined;
  readonly end?: string | undefined;
}

interface Push {
  readonly type: 'push';
  readonly queue: string;
  readonly value: unknown;
  readonly namespace?: string | undefined;
  readonly id?: string | undefined;
  readonly delayMs?: number | undefined;
  readonly runAt?: number | undefined;
  readonly priority?: number | undefined;
  readonly dedupeKey?: string | undefined;
  readonly group?: string | undefined;
  readonly attempts?: number | undefined;
  readonly backoff?:
    | {
        readonly delayMs: number;
        readonly factor?: number | undefined;
        readonly maxDelayMs?: number | undefined;
        readonly jitter?: number | undefined;
      }
    | undefined;
  readonly runTimeoutMs?: number | undefined;
  readonly maxStalls?: number | undefined;
  readonly trace?: string | undefined;
}

/** A step of `kv.txn` that writes. A value is JSON or bytes. */
export type MapStep =
  | ({ readonly type: 'set'; readonly key: string; readonly value: unknown } & Expiry)
  | ({ readonly type: 'append'; readonly prefix: string; readonly value: unknown } & Expiry)
  | ({ readonly type: 'increment'; readonly key: string; readonly by?: number | undefined } & Expiry)
  | { readonly type: 'delete'; readonly key: string }
  | ({ readonly type: 'deleteRange' } & Keys)
  | Push;

interface Comparison {
  readonly op?: '=' | '!=' | '<' | '<=' | '>' | '>=' | undefined;
}

/** A condition of `kv.txn`. */
export type MapCondition =
  | ({ readonly key: string; readonly version: number } & Comparison)
  | ({ readonly key: string; readonly value: unknown } & Comparison)
  | { readonly key: string; readonly exists: boolean }
  | ({ readonly prefix: string; readonly count: number } & Keys & Comparison);
