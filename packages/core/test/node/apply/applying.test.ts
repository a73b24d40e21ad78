import { describe, expect, it } from 'vitest';
import { after, until } from '../support/clock.js';
import { TestCluster } from '../support/cluster.js';

describe('the state machine', () => {
  it('gets each entry exactly once, in order, and one at a time', async () => {
    await using cluster = await TestCluster.start(['a', 'b', 'c']);
    const leader = await cluster.leader();
    const atOnce: number[] = [];
    for (const machine of cluster.machines.values()) {
      const apply = machine.apply.bind(machine);
      let running = 0;
      machine.apply = (async (entry: Parameters<typeof apply>[0]) => {
        atOnce.push(++running);
        await new Promise((resolve) => setImmediate(resolve));
        running--;
        return apply(entry);
      }) as unknown as typeof machine.apply;
    }
    const nodes = [...cluster.nodes.values()];
    await Promise.all(Array.from({ length: 300 }, (_, i) => nodes[i % 3]!.apply({ add: 1 })));
    await leader.snapshot();
    const { index } = await leader.apply({ add: 1 });
    await Promise.all(nodes.map((node) => node.waitFor(index)));
    expect(Math.max(...atOnce)).toBe(1);
    for (const { total, seen } of cluster.machines.values()) {
      expect(total).toBe(301);
      expect(seen).toEqual([...new Set(seen)].sort((a, b) => a - b));
    }
  });

  it('a read returns the index of the state that it saw, even in the middle of a batch', async () => {
    await using cluster = await TestCluster.start(['a']);
    const node = cluster.node('a');
    const first = (await node.apply({ add: 1 })).index;
    const machine = cluster.machine('a');
    const apply = machine.apply.bind(machine);
    machine.apply = ((entry: Parameters<typeof apply>[0]) =>
      after(1).then(() => apply(entry))) as unknown as typeof apply;
    let done = false;
    const batch = node.applyMany(Array.from({ length: 20 }, () => ({ add: 1 }))).then(() => {
      done = true;
    });
    const seen = new Set<number>();
    const step = async (): Promise<void> => {
      const { value, index } = await node.read('total', { consistency: 'local' });
      expect(index - first).toBe(value - 1);
      seen.add(value);
      await after(1);
    };
    await until(() => done, { step });
    expect(seen.size).toBeGreaterThan(10);
    await batch;
  });

  it('a snapshot that takes ten election timeouts disrupts no other node', async () => {
    await using cluster = await TestCluster.start(['a', 'b', 'c']);
    const leader = await cluster.leader();
    const { term } = leader;
    await leader.apply({ add: 1 });
    cluster.machine(leader.nodeId).concurrentSnapshot = true;
    cluster.machine(leader.nodeId).snapshot = async function* () {
      for (let i = 0; i < 10; i++) {
        await after(200);
        yield Buffer.from(i === 9 ? '1' : ' ');
      }
    };
    let taken = false;
    const snapshot = leader.snapshot({ timeoutMs: 60_000 }).then(() => {
      taken = true;
    });
    for (let i = 0; i < 20; i++) {
      await leader.apply({ add: 1 });
      await after(50);
    }
    expect(taken).toBe(false);
    await snapshot;
    expect(leader).toMatchObject({ isLeader: true, term });
    expect((await (await cluster.follower()).read('total')).value).toBe(21);
  });
});
