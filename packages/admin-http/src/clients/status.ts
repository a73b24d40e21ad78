import type { Codec } from '@raft/core';
import type { NodeStatus } from '@raft/wire/client';
import type { AnyNode } from '../node.js';

/** The status of a running node, for its clients. */
export function statusOf(node: AnyNode, maxFrameBytes: number): NodeStatus {
  const { leader, term, hasQuorum, lastApplied, nodes } = node.clusterInfo();
  return {
    nodeId: node.nodeId,
    clusterId: node.clusterId,
    clusterUuid: node.configuration().configuration.origin ?? '',
    term,
    leader: hasQuorum ? leader : null,
    index: lastApplied,
    members: nodes.length,
    urls: nodes.flatMap(({ adminUrl }) => adminUrl || []),
    maxFrameBytes,
  };
}

/** The node's `codec` option, for which it has no accessor. */
export function codecOf(node: AnyNode): Codec<unknown> {
  return (Reflect.get(node, 'options') as { readonly codec: Codec<unknown> }).codec;
}
