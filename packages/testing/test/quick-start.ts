import { text } from 'node:stream/consumers';
import { MemoryNetwork, memoryStorage, memoryTransport, RaftNode, type StateMachine } from '@raft/core';
import { simulate } from '@raft/testing/state-machine';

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

// Test it in simulated clusters, with crashes, partitions and snapshots.
const { failures } = await simulate({
  stateMachine: () => new Counter(),
  workload: { command: (random) => Math.floor(random() * 10), queries: [null] },
  seeds: 2,
  durationMs: 10_000,
});
for (const { seed, invariant, message } of failures) console.log(seed, invariant, message);

// Then run it on a node.
const node = new RaftNode({
  nodeId: 'node-1',
  peers: [{ id: 'node-1', address: 'memory', port: 1 }],
  stateMachine: new Counter(),
  storage: memoryStorage(),
  transport: memoryTransport({ network: new MemoryNetwork(), port: 1 }),
});
await node.start();
console.log(failures.length, (await node.apply(42)).value); // 0 42
await node.stop();
