import { readFileSync } from 'node:fs';
import { type AppliedEntry, MemoryNetwork, memoryStorage, memoryTransport, RaftNode } from '@raft/core';
import { describe, expect, it } from 'vitest';
import { book, bookAll } from './exactly-once-guide.js';

const guide = readFileSync(new URL('../../../docs/guides/exactly-once.md', import.meta.url), 'utf8');
const example = readFileSync(new URL('./exactly-once-guide.ts', import.meta.url), 'utf8');

type Order = { readonly id: string; readonly amount: number };

class Books {
  total = 0;
  apply({ command }: AppliedEntry<Order>): number {
    this.total += command.amount;
    return this.total;
  }
  query(): number {
    return this.total;
  }
  async *snapshot(): AsyncGenerator<Uint8Array> {}
  restore(): void {}
}

async function startNodes(): Promise<RaftNode<Order, number>[]> {
  const network = new MemoryNetwork();
  const peers = ['a', 'b', 'c'].map((id, i) => ({ id, address: 'memory', port: i + 1 }));
  const nodes = peers.map(({ id: nodeId, port }) => {
    const transport = memoryTransport({ network, port });
    return new RaftNode<Order, number>({
      nodeId,
      peers,
      stateMachine: new Books(),
      storage: memoryStorage(),
      transport,
    });
  });
  await Promise.all(nodes.map((node) => node.start()));
  return nodes;
}

describe('the guide', () => {
  it('shows the example that is run here', () => {
    expect(guide).toContain(example.trim());
  });

  it('books every order once, even if nodes stop meanwhile', async () => {
    const nodes = await startNodes();
    const [first, ...others] = nodes as [RaftNode<Order, number>, ...RaftNode<Order, number>[]];
    await bookAll(first, [
      { id: 'order-1', amount: 1 },
      { id: 'order-2', amount: 2 },
    ]);
    const before = await book(nodes, { id: 'order-3', amount: 3 });
    await first.stop();
    expect(await book(nodes, { id: 'order-3', amount: 3 })).toEqual(before);
    expect(before.value).toBe(6);
    await Promise.all(others.map((node) => node.stop()));
  }, 60_000);
});
