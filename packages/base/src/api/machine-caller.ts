import type { ApplyOptions, ApplyResult, ReadOptions, ReadResult } from './types.js';
import type { WatchBatch, WatchOptions } from './watch.js';

/** The calls to a replicated state machine. A `RaftNode` has them, and so has a connection of `@raft/client`. */
export interface MachineCaller<C, R, Q, A> {
  apply(command: C, options?: ApplyOptions): Promise<ApplyResult<R>>;
  applyMany(commands: readonly C[], options?: ApplyOptions): Promise<PromiseSettledResult<ApplyResult<R>>[]>;
  read(query: Q, options?: ReadOptions): Promise<ReadResult<A>>;
  watch<E = unknown>(query: unknown, options?: WatchOptions): AsyncGenerator<WatchBatch<E>>;
  /** Only a member has it, because a connection numbers its commands by itself. */
  session?(): CommandSession<C, R>;
}

/** Applies each command once, however often it is retried. */
export interface CommandSession<C, R> {
  /** `encoded` is what `encode` has returned for this command. */
  apply(command: C, options?: ApplyOptions, encoded?: unknown): Promise<ApplyResult<R>>;
  /** Copies a command that is sent later, so that its caller may change it meanwhile. */
  encode?(command: C): unknown;
}
