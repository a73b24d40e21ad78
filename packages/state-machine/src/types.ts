import type {
  ApplyOptions,
  ApplyResult,
  Codec,
  EntryContext,
  RaftNode,
  ReadOptions,
  ReadResult,
  StateMachine,
} from '@raft/core';
import type { StandardSchemaV1 } from '@standard-schema/spec';
import type { MapCondition, MapStep } from './effects/map-types.js';

/** A command or a query, as the node gets it: the name of its handler, and its argument. */
export interface Message {
  readonly type: string;
  readonly payload?: unknown;
}

/** What a command can do beside changing its state. All of it commits together with the state, or none of it does. */
export interface CommandTransaction<Payloads = Record<string, unknown>> {
  /**
   * Adds a step that writes to the map, as in `kv.transact`. The steps run in their order once the handler has returned. It
   * needs the definition to be in the option `machines`.
   */
  add(step: MapStep): void;
  /**
   * Rejects the command with `RAFT_CONDITION_FAILED` unless this condition of `kv.txn` holds, such as a lock's `guard`. It
   * concerns the map before the command's own steps.
   */
  require(condition: MapCondition): void;
  /**
   * Runs the command `name` of this definition once, after `ms` whole milliseconds of cluster time. With a `key`, the timer
   * replaces the pending one of that key. No schema runs on the payload.
   */
  after<K extends keyof Payloads & string>(
    ms: number,
    name: K,
    ...rest: Arguments<Payloads[K], { readonly key?: string | undefined }>
  ): void;
  /** Cancels the pending timer of this key, if there is one. */
  cancel(key: string): void;
}

export type Commands<S, Name extends string = string> = {
  readonly [K in Name]: (
    state: S,
    payload: never,
    entry: EntryContext,
    tx: CommandTransaction<Record<Name, unknown>>,
  ) => unknown;
};
export type Queries<S> = Record<string, (state: S, payload: never) => unknown>;

/** The type of a handler's second parameter; `undefined` if it has none, or does not declare it. */
type PayloadOf<H> = H extends (state: never, ...rest: infer P) => unknown
  ? P extends []
    ? undefined
    : [P[0]] extends [never]
      ? undefined
      : P[0]
  : never;

type ResultOf<H> = H extends (...args: never[]) => infer R ? R : never;

export type Schemas<C> = { readonly [K in keyof C]?: StandardSchemaV1<unknown, PayloadOf<C[K]>> };

export interface Definition<S, C, Q, V, Name extends string = string> {
  /** The state before the first command, at version 1. Never change it once it is deployed: use `migrate`. */
  readonly initial: S;
  /** Each changes `state` in place and returns the caller's result. If it throws, the command is rejected and nothing changes. */
  readonly commands: C & Commands<S, Name>;
  /** Each reads `state` and returns an answer. */
  readonly queries?: Q & Queries<S>;
  /** By command, a synchronous Standard Schema (zod, valibot, …). It runs before the command is proposed, and its output is proposed. */
  readonly schemas?: V & Schemas<NoInfer<C>>;
  /** The application version of this code. Default 1. */
  readonly version?: number;
  /** By command, the version that added it. Default 1. */
  readonly since?: { readonly [K in keyof NoInfer<C>]?: number };
  /**
   * By version, a function that changes the state in place when the cluster rises to that version. It can run more than once,
   * so it must change nothing else.
   */
  readonly migrate?: Readonly<Record<number, (state: NoInfer<S>, entry: EntryContext) => void>>;
  /**
   * The version from which a command is rejected if it makes a value that a snapshot keeps only in part, such as an object with
   * a getter. Earlier commands store the part that is kept. Default 1.
   */
  readonly strictSince?: number;
  /** `import.meta.url` of the module that exports the result. `joinCluster` needs it to load the state machine in its thread. */
  readonly module?: string | URL;
}

type InputOf<C, V, K extends keyof C> = K extends keyof V
  ? V[K] extends StandardSchemaV1
    ? StandardSchemaV1.InferInput<V[K]>
    : PayloadOf<C[K]>
  : PayloadOf<C[K]>;

type Arguments<P, O> = undefined extends P ? [payload?: P, options?: O] : [payload: P, options?: O];

/** A node's `apply` and `read`, typed by the handlers. */
export interface Client<C, Q, V> {
  apply<K extends keyof C & string>(
    type: K,
    ...rest: Arguments<InputOf<C, V, K>, ApplyOptions>
  ): Promise<ApplyResult<ResultOf<C[K]>>>;
  read<K extends keyof Q & string>(
    type: K,
    ...rest: Arguments<PayloadOf<Q[K]>, ReadOptions>
  ): Promise<ReadResult<ResultOf<Q[K]>>>;
}

export interface DefinedStateMachine<C, Q, V> {
  readonly module?: string | URL;
  /** A new instance with its codecs, to spread into the options of one node. */
  create(): {
    readonly stateMachine: StateMachine<Message, unknown, Message, unknown>;
    readonly codec: Codec<Message>;
    readonly resultCodec: Codec<unknown>;
  };
  client(node: Pick<RaftNode<Message, unknown, Message, unknown>, 'apply' | 'read'>): Client<C, Q, V>;
}
