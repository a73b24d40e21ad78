import { setTimeout as sleep } from 'node:timers/promises';
import { type Discovery, MemoryNetwork, memoryStorage, memoryTransport, RaftNode } from '@raft/core';
import { expect } from 'vitest';
import type { Service } from '../services/index.mjs';

interface Outage {
  readonly service: Service;
  /** The TTL of a registration. */
  readonly ttlMs: number;
  /** Creates another discovery on the service's registry. */
  discover(): Discovery;
}

/** The nodes listen on these ports of 127.0.0.1, on a network of their own. */
export const clusterPorts = [7_001, 7_002, 7_003];

/** Long enough that a busy machine causes no election. */
const patience = { electionTimeoutMinMs: 5_000, electionTimeoutMaxMs: 10_000 };

const events = ['leader.elected', 'leader.stepdown', 'leader.lost', 'cluster.updated'] as const;

/**
 * A cluster keeps working while its registry is down for longer than the TTL: every write succeeds, and there is no
 * election or membership change. After the registry returns, all nodes register again within the TTL and stay
 * registered.
 */
export async function outageGoesUnnoticed({ service, ttlMs, discover }: Outage): Promise<void> {
  const network = new MemoryNetwork();
  const nodes = clusterPorts.map((port, i) => {
    const stateMachine = { apply: () => null, query: () => null, async *snapshot() {}, async restore() {} };
    const transport = memoryTransport({ network, host: '127.0.0.1', port });
    const parts = { stateMachine, storage: memoryStorage(), transport, discovery: discover() };
    return new RaftNode({ ...parts, ...patience, nodeId: `node-${i + 1}`, bootstrapExpect: clusterPorts.length });
  });
  const onlooker = discover();
  const registered = async (): Promise<number> => (await onlooker.getNodes().catch(() => [])).length;
  try {
    await onlooker.start();
    await Promise.all(nodes.map((node) => node.start()));
    for (const node of nodes) await node.apply('before', { timeoutMs: 60_000 });
    const noticed: string[] = [];
    for (const node of nodes) for (const event of events) node.on(event, () => noticed.push(event));

    await service.kill();
    // A client of etcd gives a registration up after twice its time.
    for (const end = performance.now() + 2.5 * ttlMs; performance.now() < end; await sleep(100)) {
      for (const node of nodes) await node.apply('meanwhile');
    }
    await service.start();
    const backAt = performance.now();
    await expect.poll(registered, { timeout: 60_000, interval: 20 }).toBe(nodes.length);
    const returnedMs = performance.now() - backAt;
    process.stdout.write(`${service.name}: killed and back, all are registered after ${returnedMs.toFixed(0)} ms\n`);
    expect(returnedMs).toBeLessThan(ttlMs);
    await sleep(1.5 * ttlMs);
    expect(await registered()).toBe(nodes.length);
    expect(noticed).toEqual([]);
  } finally {
    await Promise.all([...nodes.map((node) => node.stop({ graceful: false })), onlooker.stop()]);
  }
}
