/** Asks a member how a state machine encodes its calls. A client that has only its type cannot know that. */
import { type CallOptions, RaftError } from '@raft/base';
import type { Encoding, EncodingAnswer, MachineCall } from './messages.js';
import { type AskCluster, explained, hasReachedMap } from './not-deployed.js';
import type { MachineNode } from './types.js';

export type KnownEncoding = Exclude<Encoding, 'own'>;

/** Neither JSON nor devalue's text, so no code of the application runs on it. */
const undecodable = Buffer.from('?').toString('base64');

const joinAdvice = 'Call it through joinCluster({ endpoints, machines }) of @raft/node, which loads its module';

export async function encodingOf(
  node: MachineNode,
  name: string,
  ask: AskCluster,
  options: CallOptions,
): Promise<KnownEncoding> {
  const query: MachineCall = { type: 'machine', name, data: undecodable, asksEncoding: true };
  const encoding = await node
    .read(query, { ...options, consistency: 'local' })
    .catch((error: unknown) => {
      // A member of 0.14.0 that is still catching up may not have started the state machine.
      if (error instanceof RaftError && hasReachedMap(error, 'query')) return node.read(query, options);
      throw error;
    })
    .then(
      ({ value }) => (value as Partial<EncodingAnswer> | null | undefined)?.encoding,
      (error: unknown) => encodingByError(error, name, ask),
    );
  if (encoding === 'definition' || encoding === 'json') return encoding;
  const message =
    encoding === 'own'
      ? `the state machine '${name}' has a codec of its own, which this client lacks. ${joinAdvice}`
      : `the cluster has one state machine in place of the map, and none named '${name}' beside it. Call apply and read of the connection itself`;
  throw new RaftError('RAFT_INVALID_CONFIG', message, { details: { machine: name } });
}

/**
 * A member of 0.14.0 does not know the question, and decodes the query. Each codec fails on it in its own way. Undefined if
 * the query has reached a state machine that runs in place of the map.
 */
async function encodingByError(error: unknown, name: string, ask: AskCluster): Promise<Encoding | undefined> {
  if (!(error instanceof RaftError)) throw error;
  if (hasReachedMap(error, 'query')) throw await explained(error, 'query', name, ask);
  if (error.code !== 'RAFT_INVALID_COMMAND' && error.code !== 'RAFT_COMMAND_REJECTED') throw error;
  if ((await ask())?.machines?.some((one) => one.name === name) === false) return undefined;
  if (error.code === 'RAFT_INVALID_COMMAND') return 'definition';
  return error.details.name === 'SyntaxError' ? 'json' : 'own';
}
