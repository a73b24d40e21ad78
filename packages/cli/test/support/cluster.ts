import { createServer } from 'node:net';
import { type AdminServer, adminServer } from '@raft/admin-http';
import { MemoryNetwork, memoryStorage, memoryTransport, RaftNode } from '@raft/core';
import { KvStateMachine } from '@raft/kv';

export async function freePort(): Promise<number> {
  const server = createServer();
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const { port } = server.address() as { port: number };
  await new Promise((resolve) => server.close(resolve));
  return port;
}

export interface Member {
  readonly node: RaftNode<never, unknown, never, unknown>;
  readonly server: AdminServer;
}

/** Nodes with a replicated map, each of which knows its own URL. */
export class Cluster {
  readonly members: Member[] = [];

  static async start(ids: readonly string[], options = {}): Promise<Cluster> {
    const cluster = new Cluster();
    const network = new MemoryNetwork();
    const peers = ids.map((id, i) => ({ id, address: 'memory', port: i + 1 }));
    for (const { id: nodeId, port: raftPort } of peers) {
      const port = await freePort();
      const transport = memoryTransport({ network, port: raftPort });
      const adminUrl = `http://127.0.0.1:${port}/consensus`;
      const parts = { stateMachine: new KvStateMachine(), storage: memoryStorage(), transport };
      const node = new RaftNode({ nodeId, peers, adminUrl, ...parts }) as unknown as Member['node'];
      const server = adminServer(node, { ...options, port });
      await server.start();
      cluster.members.push({ node, server });
    }
    await Promise.all(cluster.members.map(({ node }) => node.start()));
    await cluster.members[0]!.node.barrier();
    return cluster;
  }

  get leader(): Member {
    return this.members.find(({ node }) => node.isLeader)!;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all(this.members.map(({ server }) => server.stop({ timeoutMs: 100 })));
    await Promise.all(this.members.map(({ node }) => node.stop({ graceful: false })));
  }
}
