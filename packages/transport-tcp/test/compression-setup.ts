import { snapshotChunk } from '@raft/testing/transport';
import type { Frame } from '@raft/wire/transport';
import type { TcpTransportOptions } from '../src/index.js';
import { startListener, startNode } from './support/bench.js';

export const large = snapshotChunk(1, 50_000);

/** The frame in which a node with `options` sends a large message to a peer with `features`. */
export async function frameOf(options: TcpTransportOptions, features: readonly string[]): Promise<Frame> {
  const listener = await startListener();
  const { node } = await startNode(options);
  node.transport.addPeer({ id: 'raw', ...listener.address });
  node.transport.send('raw', large);
  for (let index = 0; ; index++) {
    const raw = await listener.connection(index);
    const { lane } = await raw.accept({ features });
    if (lane === 'snapshot') return (await raw.hears(2))[1]!;
  }
}
