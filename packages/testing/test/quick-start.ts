import { text } from 'node:stream/consumers';
import type { StateMachine } from '@raft/core';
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
  digest(): number {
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
console.log(failures); // []
