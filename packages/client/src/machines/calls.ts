import {
  type ApplyOptions,
  type ApplyResult,
  type Codec,
  RaftError,
  type ReadOptions,
  type ReadResult,
  type WatchBatch,
  type WatchOptions,
} from '@raft/base';
import { errorOfMap, machineRejections, notedLossOf, queryFailure, withJsonReason } from '@raft/base/internal';
import { type MachineCall, type MachineResult, type Packed, unpack } from './messages.js';
import { type AskCluster, explained } from './not-deployed.js';
import type { MachineNode } from './types.js';

/** Sends the packed calls of one state machine beside the map, and unpacks its results and errors. */
export class MachineCalls {
  readonly #node: MachineNode;
  readonly #name: string;
  readonly #values: Codec<unknown>;
  readonly #ask: AskCluster | undefined;

  constructor(node: MachineNode, name: string, values: Codec<unknown>, ask?: AskCluster) {
    this.#node = node;
    this.#name = name;
    this.#values = values;
    this.#ask = ask;
  }

  async apply(
    fields: Pick<MachineCall, 'data' | 'needsSchema'>,
    options?: ApplyOptions,
  ): Promise<ApplyResult<unknown>> {
    const { value, index, term } = await this.#node
      .apply({ ...this.#callOf(fields.data), ...fields }, options)
      .catch((error: unknown) => this.#fail(error, 'command'));
    const result = value as MachineResult;
    // A session reports this loss itself, but a test cluster calls its node without one.
    const loss = notedLossOf(result);
    if ('data' in result && loss === undefined) return { value: unpack(result.data, this.#values), index, term };
    const problem =
      'problem' in result ? result.problem : `result${loss!.path} is ${loss!.what}, which JSON cannot represent`;
    const message = `the command was applied as entry ${index}, but its result cannot be sent: ${problem}`;
    throw new RaftError('RAFT_INVALID_COMMAND', message, { details: { index }, indeterminate: true });
  }

  async read(data: Packed, options?: ReadOptions): Promise<ReadResult<unknown>> {
    const { value, index } = await this.#node.read(this.#callOf(data), options).catch(this.#failQuery(options));
    return { value: unpack(value as Packed, this.#values), index };
  }

  watch<E>(data: Packed, options?: WatchOptions): AsyncGenerator<WatchBatch<E>> {
    // Patch `next` instead of wrapping the watch in a generator, which would open it late and could not return while
    // waiting.
    const batches = this.#node.watch<E>(this.#callOf(data), options);
    const next = batches.next.bind(batches);
    batches.next = async () => {
      const step = await next().catch(this.#failQuery(options));
      if (step.done === true) return step;
      const events = step.value.events.map((event) => unpack(event as Packed, this.#values) as E);
      return { value: { ...step.value, events } };
    };
    return batches;
  }

  #callOf(data: Packed): MachineCall {
    return { type: 'machine', name: this.#name, data };
  }

  /** Converts a query's error as a server would. A test cluster has no server between this client and its node. */
  #failQuery(options?: { readonly signal?: AbortSignal }): (error: unknown) => Promise<never> {
    return (error) => this.#fail(queryFailure(error, options?.signal), 'query');
  }

  async #fail(error: unknown, kind: 'command' | 'query'): Promise<never> {
    const sent = error instanceof RaftError ? withJsonReason(error) : error;
    throw errorOfMachineWrites(await explained(sent, kind, this.#name, this.#ask));
  }
}

/**
 * For a state machine's command whose steps or conditions the map has rejected, the error that `transact` would give. Any
 * other error is returned unchanged.
 */
function errorOfMachineWrites(error: unknown): unknown {
  if (!(error instanceof RaftError)) return error;
  const { code, ofMap: reason } = Object(error.details.reason);
  if (code === machineRejections.conditionFailed) {
    return new RaftError('RAFT_CONDITION_FAILED', error.message, { cause: error });
  }
  if (code !== machineRejections.stepRejected) return error;
  return errorOfMap(new RaftError(error.code, error.message, { cause: error, details: { ...error.details, reason } }));
}
