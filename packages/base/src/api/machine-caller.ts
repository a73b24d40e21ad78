import type { MachineHooks } from '../contracts/machine-hooks.js';
import type { Holdings } from '../lifecycle/holdings.js';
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
  /** The leases and jobs that this process holds through it, for which a graceful stop waits. */
  readonly holdings?: Holdings;
  /** Only a connection has them, because it encodes commands for the log itself. The state machine's client fills them in. */
  readonly commandHooks?: MachineHooks;
}

/** Applies each command once, however often it is retried. */
export interface CommandSession<C, R> {
  /** `encoded` is what `encode` has returned for this command. */
  apply(command: C, options?: ApplyOptions, encoded?: unknown): Promise<ApplyResult<R>>;
  /** Copies a command that is sent later, so that its caller may change it meanwhile. */
  encode?(command: C): unknown;
}
