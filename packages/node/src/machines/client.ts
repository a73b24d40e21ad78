import { notedLossOf, queryFailure, withJsonReason } from '@raft/base/helpers';
import {
  type ApplyOptions,
  type ApplyResult,
  RaftError,
  type ReadOptions,
  type ReadResult,
  type StateMachine,
  type WatchBatch,
  type WatchOptions,
} from '@raft/core';
import { errorOfMachineWrites, sendHeldWrites } from '@raft/kv/internal';
import { codecsOf, type MachineCall, type MachineResult, type Packed, pack, unpack } from './messages.js';
import { type AskCluster, explained } from './not-deployed.js';
import { codecOf, isDefinition, type LoadedMachine, type MachineSource, type Machines } from './source.js';

/** Calls a state machine beside the map. Its commands keep their order with the map's, and are applied exactly once. */
export interface MachineNode<C = unknown, R = unknown, Q = unknown, A = unknown> {
  apply(command: C, options?: ApplyOptions): Promise<ApplyResult<R>>;
  read(query: Q, options?: ReadOptions): Promise<ReadResult<A>>;
  watch<E>(query: unknown, options?: WatchOptions): AsyncGenerator<WatchBatch<E>>;
}

type InstanceOf<S> = S extends new () => infer M ? M : S extends () => infer M ? Awaited<M> : S;

/** The typed client of a `defineStateMachine`, and a `MachineNode` for any other state machine. */
type ClientOf<S> = S extends { client(node: never): infer Client }
  ? Client
  : InstanceOf<S> extends StateMachine<infer C, infer R, infer Q, infer A>
    ? MachineNode<C, Awaited<R>, Q, Awaited<A>>
    : MachineNode;

export type MachineSources = Readonly<Record<string, MachineSource>>;

export interface WithMachines<M extends MachineSources> {
  readonly machines: { readonly [Name in keyof M]: ClientOf<M[Name]> };
}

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

export function machineClients(
  node: MachineNode,
  { machines = {} }: Machines<LoadedMachine>,
  ask?: AskCluster,
): Record<string, unknown> {
  const clientOf = (name: string, loaded: LoadedMachine): unknown => {
    const plain = machineNode(node, name, loaded, ask);
    // TypeScript cannot infer a typed client from a URL, so a state machine given that way always gets the generic
    // `MachineNode`.
    const isGivenAsUrl = loaded.location !== undefined && loaded.location.isDefinition !== true;
    return (isDefinition(loaded.made) && !isGivenAsUrl && loaded.made.client?.(plain as never)) || plain;
  };
  return Object.fromEntries(Object.entries(machines).map(([name, loaded]) => [name, clientOf(name, loaded)]));
}

export function machineNode(node: MachineNode, name: string, loaded: LoadedMachine, ask?: AskCluster): MachineNode {
  const { commands, values } = codecsOf(codecOf(loaded));
  const callOf = (data: Packed): MachineCall => ({ type: 'machine', name, data });
  const fail = async (error: unknown, kind: 'command' | 'query' = 'command'): Promise<never> => {
    throw errorOfMachineWrites(
      await explained(error instanceof RaftError ? withJsonReason(error) : error, kind, name, ask),
    );
  };
  // Convert a query's error as a server would. A test cluster has no server between this client and its node.
  const failQuery = (options?: { readonly signal?: AbortSignal }) => (error: unknown) =>
    fail(queryFailure(error, options?.signal), 'query');
  return {
    async apply(command, options) {
      sendHeldWrites();
      const { value, index, term } = await node.apply(callOf(pack(command, commands)), options).catch(fail);
      const result = value as MachineResult;
      // A session reports this loss itself, but a test cluster calls its node without one.
      const loss = notedLossOf(result);
      if ('data' in result && loss === undefined) return { value: unpack(result.data, values), index, term };
      const problem =
        'problem' in result ? result.problem : `result${loss!.path} is ${loss!.what}, which JSON cannot represent`;
      const message = `the command was applied as entry ${index}, but its result cannot be sent: ${problem}`;
      throw new RaftError('RAFT_INVALID_COMMAND', message, { details: { index }, indeterminate: true });
    },
    async read(query, options) {
      const { value, index } = await node.read(callOf(pack(query, values)), options).catch(failQuery(options));
      return { value: unpack(value as Packed, values), index };
    },
    watch<E>(query: unknown, options?: WatchOptions) {
      // Patch `next` instead of wrapping the watch in a generator, which would open it late and could not return while
      // waiting.
      const batches = node.watch<E>(callOf(pack(query, values)), options);
      const next = batches.next.bind(batches);
      batches.next = async () => {
        const step = await next().catch(failQuery(options));
        if (step.done === true) return step;
        return {
          value: { ...step.value, events: step.value.events.map((event) => unpack(event as Packed, values) as E) },
        };
      };
      return batches;
    },
  };
}
