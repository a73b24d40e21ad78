import { type MemoryNetwork, memoryTransport, type PeerAddress } from '@raft/core';

/**
 * Answers the leader's question who is at an address, and nothing else. A node can thus be added that is then as good as down,
 * and that starts empty once the stand-in is disposed of.
 */
export async function standIn(network: MemoryNetwork, { id, port }: Pick<PeerAddress, 'id' | 'port'>) {
  const transport = memoryTransport({ network, port });
  const ignore = () => {};
  const identity = { clusterId: 'default', nodeId: id, incarnation: '' };
  await transport.start({
    identity,
    clock: { defer: ignore },
    onMessage: ignore,
    onReachable: ignore,
    onUnreachable: ignore,
  });
  return { [Symbol.asyncDispose]: () => transport.stop() };
}
