import { type ApplyResult, type Codec, RaftError, type ReadOptions, type ReadResult } from '@raft/base';
import { type ClientMessage, decodeValue, encodeProperty } from '@raft/base/client-protocol';
import type { ByteAccount } from '@raft/base/internal';
import type { StateCalls } from './contracts.js';

/** The heap overhead of a pending call, excluding its message. */
export const callOverheadBytes = 1_024;

export type Message<T> = Extract<ClientMessage, { readonly 0: T }>;
export type Result = (ApplyResult<unknown> | ReadResult<unknown>) & { readonly json?: string | undefined };

/** What the calls of one connection need. */
export interface CallContext {
  /** Commands and queries are untyped here, because the state machine validates them. */
  readonly node: StateCalls;
  readonly codec: Codec<unknown>;
  readonly account: ByteAccount;
  readonly signal: AbortSignal;
}

export function read(
  { node, codec, account, signal }: CallContext,
  [, , timeoutMs, query, fields]: Message<'read'>,
): Promise<Result> {
  // On a follower, serve a lease read as linearizable. Only the leader has a lease, and the client may be unable to
  // reach it.
  const consistency = fields.consistency === 'lease' && !node.isLeader ? 'linearizable' : fields.consistency;
  const { maxStalenessMs, minIndex } = fields;
  const options = { consistency, maxStalenessMs, minIndex, timeoutMs, signal, gate: account };
  // The cast is safe, because a node treats an undefined option as absent.
  return node.read(decodeValue(query, codec), options as ReadOptions);
}

/** The JSON text of the message. Throws `RAFT_INVALID_COMMAND` if the value cannot be encoded. */
export function resultText(id: number, result: Result, codec: Codec<unknown> | undefined): string {
  const term = 'term' in result ? result.term : 0;
  try {
    const isReady = result.json !== undefined && codec?.encodesAnyValue !== true;
    const value = isReady ? `[${result.json}]` : encodeProperty('result', result, codec);
    return `["result",${id},${result.index},${term},${value}]`;
  } catch (cause) {
    const { message, details } = RaftError.from(cause);
    const what = term === 0 ? message : `the command was applied as entry ${result.index}, but ${message}`;
    throw new RaftError('RAFT_INVALID_COMMAND', what, { details, indeterminate: term !== 0 });
  }
}

export function resultDropped({ index }: Result): RaftError {
  const what = `the command was applied as entry ${index}, but its result was dropped, because too many large results wait to be sent`;
  const next = 'Send fewer such commands at once, or raise maxBufferedBytes';
  return new RaftError('RAFT_OVERLOADED', `${what}. ${next}`, { details: { index }, indeterminate: true });
}
