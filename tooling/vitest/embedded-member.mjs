import { KvClient } from '@raft/kv';
import { startMember } from '@raft/node/internal';

/**
 * The member of `joinCluster` in this event loop, with its node, for checks that need more than a client. It does not
 * share its directory. Resolves once it has the cluster's current state.
 * @param {Omit<Parameters<typeof startMember>[0], 'hasLogger'> & { logger?: import('@raft/core').LoggerLike }} options
 */
export async function embeddedMember({ logger, ...settings }) {
  const logging = logger === undefined ? { logTo: process.stderr } : { logger };
  const member = await startMember({ ...settings, hasLogger: logger !== undefined }, logging);
  await member.current(undefined);
  const node = /** @type {MapNode} */ (member.node);
  return { node, kv: new KvClient(node), stop: node.stop.bind(node) };
}

/**
 * @import { KvAnswer, KvCommand, KvQuery, KvResult } from '@raft/kv'
 * @typedef {import('@raft/config').ConfiguredNode<KvCommand, KvResult, KvQuery, KvAnswer>} MapNode
 */
