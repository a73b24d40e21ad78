import { text } from 'node:stream/consumers';
import { MemoryNetwork, memoryStorage, memoryTransport, RaftNode, type StateMachine } from '@raft/core';

class Counter implements StateMachine<number, number, null, number> {
  private total = 0;
  apply({ command }: { command: number }): number {
    this.total += command;
    return this.total;
  }
  query(): number {
    return this.total;
  }
  async *snapshot(): AsyncGenerator<Uint8Array> {
    yield Buffer.from(String(this.total));
  }
  async restore(snapshot: AsyncIterable<Uint8Array>): Promise<void> {
    this.total = Number(await text(snapshot));
  }
}

const network = new MemoryNetwork();
const peers = [1, 2, 3].map((port) => ({ id: `node-${port}`, address: 'memory', port }));
const nodes = peers.map(({ id, port }) => {
  const transport = memoryTransport({ network, port });
  return new RaftNode({ nodeId: id, peers, stateMachine: new Counter(), storage: memoryStorage(), transport });
});
await Promise.all(nodes.map((node) => node.start()));

await nodes[0]!.apply(40); // any node takes commands
await nodes[1]!.apply(2);
console.log((await nodes[2]!.read(null)).value); // 42: reads are linearizable on any node
await Promise.all(nodes.map((node) => node.stop()));
