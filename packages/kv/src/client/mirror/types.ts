import type { CallOptions, RaftError } from '@raft/base';
import type { JsonValue } from '../../json.js';
import type { KvEvent } from '../../types.js';

export interface KvMirrorOptions {
  /** The most memory that the keys and parsed values may take, as an estimate. Default 64 MiB. */
  readonly maxBytes?: number;
  /** The mirror is stale once it may lack a write that is this old. From 100 to 3,600,000. Default 5,000. */
  readonly staleAfterMs?: number;
  /** Limits each request for a page of keys. Default: as for any read. */
  readonly timeoutMs?: number;
  /** Aborting it closes the mirror, or rejects the call that opens it. */
  readonly signal?: AbortSignal;
}

export interface KvMirrorEvents<V = JsonValue> {
  /** The changes of one or more whole transactions. The mirror already shows them all. */
  change(events: readonly KvEvent<V>[]): unknown;
  /** The mirror is out of contact, or cannot follow the cluster. It keeps its contents, and keeps trying. */
  stale(reason: RaftError): unknown;
  /** The mirror has caught up after `stale`. */
  current(): unknown;
  close(): unknown;
}

/**
 * The keys of a prefix in this process's memory, always at one revision. JSON values are frozen, and bytes are copied.
 * An iterator yields the keys in order, as they were when it was created.
 */
export interface KvMirror<V = JsonValue> extends ReadonlyMap<string, V>, Disposable {
  /** The revision that the mirror shows. It never decreases. */
  readonly revision: number;
  /** While false, the mirror has every write that completed more than `staleAfterMs` ago. True once closed. */
  readonly isStale: boolean;
  /** Resolves when the mirror has every write, by any client, that completed before the call. Default timeout: 10 s. */
  sync(options?: CallOptions): Promise<void>;
  /** Stops following the cluster. The contents stay readable. */
  close(): void;
  /** An error of a listener becomes a process warning, and has no other effect. */
  on<T extends keyof KvMirrorEvents>(type: T, listener: KvMirrorEvents<V>[T]): this;
  once<T extends keyof KvMirrorEvents>(type: T, listener: KvMirrorEvents<V>[T]): this;
  off<T extends keyof KvMirrorEvents>(type: T, listener: KvMirrorEvents<V>[T]): this;
}
