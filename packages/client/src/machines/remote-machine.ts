import {
  type ApplyOptions,
  type ApplyResult,
  type CallOptions,
  jsonCodec,
  RaftError,
  type ReadOptions,
  type ReadResult,
  type WatchBatch,
  type WatchOptions,
} from '@raft/base';
import { sendHeldWrites } from '@raft/base/internal';
import type { WriteOrder } from '../write-order.js';
import { MachineCalls } from './calls.js';
import { definitionCodec } from './definition-codec.js';
import { encodingOf, type KnownEncoding } from './encoding.js';
import { type Packed, pack } from './messages.js';
import type { AskCluster } from './not-deployed.js';
import type { MachineNode } from './types.js';

/** The arguments of `apply` or `read`, as one encoding reads them. */
interface Request {
  readonly data: Packed;
  readonly options: unknown;
}

const json = jsonCodec<unknown>();

/** A client of a state machine beside the map that has none of its code. */
export interface RemoteMachine {
  apply(...args: unknown[]): Promise<ApplyResult<unknown>>;
  read(...args: unknown[]): Promise<ReadResult<unknown>>;
  watch<E>(query: unknown, options?: WatchOptions): AsyncGenerator<WatchBatch<E>>;
}

export function remoteMachine(node: MachineNode, name: string, ask: AskCluster, order: WriteOrder): RemoteMachine {
  const calls = {
    definition: new MachineCalls(node, name, definitionCodec, ask),
    json: new MachineCalls(node, name, json, ask),
  };
  let known: KnownEncoding | undefined;
  let shared: Promise<KnownEncoding> | undefined;

  const askMember = async (options: CallOptions): Promise<KnownEncoding> => {
    known = await encodingOf(node, name, ask, options);
    return known;
  };

  /** Calls share one question, unless they have limits of their own. */
  const learn = (options: unknown): Promise<KnownEncoding> => {
    const { signal, timeoutMs }: CallOptions = Object(options);
    if (signal !== undefined || timeoutMs !== undefined) {
      return askMember({ ...(signal !== undefined && { signal }), ...(timeoutMs !== undefined && { timeoutMs }) });
    }
    shared ??= askMember({}).finally(() => {
      shared = undefined;
    });
    return shared;
  };

  /** Packs the call in both encodings now, because the caller may change its values before the member responds. */
  const learnFor = async (args: readonly unknown[]): Promise<[KnownEncoding, Request]> => {
    const attempts = {
      definition: Promise.try(requestOf, 'definition', args),
      json: Promise.try(requestOf, 'json', args),
    };
    void Promise.allSettled(Object.values(attempts));
    // What follows a string may be a payload, so it is not taken for options.
    const encoding = await learn(args[typeof args[0] === 'string' ? 2 : 1]);
    return [encoding, await attempts[encoding]];
  };

  const apply = (encoding: KnownEncoding, { data, options }: Request): Promise<ApplyResult<unknown>> =>
    calls[encoding].apply(encoding === 'json' ? { data } : { data, needsSchema: true }, options as ApplyOptions);

  return {
    async apply(...args) {
      sendHeldWrites();
      if (known !== undefined) return apply(known, requestOf(known, args));
      const outcome = Promise.withResolvers<ApplyResult<unknown>>();
      let send = (): void => {};
      const ready = learnFor(args).then((learnt) => {
        send = () => outcome.resolve(apply(...learnt));
      }, outcome.reject);
      order.hold(() => send(), ready);
      return outcome.promise;
    },
    async read(...args) {
      const [encoding, { data, options }] =
        known === undefined ? await learnFor(args) : [known, requestOf(known, args)];
      return calls[encoding].read(data, options as ReadOptions);
    },
    watch<E>(query: unknown, options?: WatchOptions) {
      const batches = calls.json.watch<E>(pack(query, json), options);
      const next = batches.next.bind(batches);
      batches.next = async () => {
        if ((known ?? (await learn(options))) === 'json') return next();
        const message = `the state machine '${name}' is a definition, which has no watches. Let its commands write to the map, and watch that`;
        throw new RaftError('RAFT_INVALID_COMMAND', message);
      };
      return batches;
    },
  };
}

function requestOf(encoding: KnownEncoding, [first, second, third]: readonly unknown[]): Request {
  if (encoding === 'json') {
    if (third === undefined) return { data: pack(first, json), options: second };
    const message = 'the state machine is a class, so a call takes one value and the options: apply(command, options)';
    throw new RaftError('RAFT_INVALID_COMMAND', message);
  }
  if (typeof first === 'string')
    return { data: pack({ type: first, payload: second }, definitionCodec), options: third };
  const message = "the state machine is a definition, so a call starts with a handler's name: apply('book', payload)";
  throw new RaftError('RAFT_INVALID_COMMAND', message);
}
