import type {
  ApplyOptions,
  ApplyResult,
  ReadOptions,
  ReadResult,
  StateMachine,
  WatchBatch,
  WatchOptions,
} from '@raft/base';

/** Calls a state machine beside the map. Its commands keep their order with the map's, and are applied exactly once. */
export interface MachineNode<C = unknown, R = unknown, Q = unknown, A = unknown> {
  apply(command: C, options?: ApplyOptions): Promise<ApplyResult<R>>;
  read(query: Q, options?: ReadOptions): Promise<ReadResult<A>>;
  watch<E>(query: unknown, options?: WatchOptions): AsyncGenerator<WatchBatch<E>>;
}

type InstanceOf<S> = S extends new () => infer M ? M : S extends () => infer M ? Awaited<M> : S;

/** The typed client of a `defineStateMachine`, and a `MachineNode` for any other state machine. */
export type ClientOf<S> = S extends { client(node: never): infer Client }
  ? Client
  : InstanceOf<S> extends StateMachine<infer C, infer R, infer Q, infer A>
    ? MachineNode<C, Awaited<R>, Q, Awaited<A>>
    : MachineNode;

/**
 * The type for a state machine that TypeScript cannot infer. Its client accepts any arguments, so calls compile both
 * for a `defineStateMachine` and for a class.
 */
export interface UntypedMachine {
  create(): never;
  client(node: never): Pick<MachineNode, 'watch'> & {
    apply(...args: unknown[]): Promise<ApplyResult<unknown>>;
    read(...args: unknown[]): Promise<ReadResult<unknown>>;
  };
}
