import { Readable } from 'node:stream';
import { type AdminServer, type AdminServerOptions, adminServer } from '@raft/admin-http';
import {
  MemoryNetwork,
  type Message,
  memoryStorage,
  memoryTransport,
  RaftNode,
  type RaftNodeOptions,
} from '@raft/core';
import { vi } from 'vitest';
import { type ConnectOptions, connect, type RemoteNode } from '../../src/index.js';
import { Journal } from './journal.js';
import { TcpProxy } from './proxy.js';

export interface Member {
  readonly node: RaftNode;
  readonly journal: Journal;
  /** Decides which of its messages to peers are lost unnoticed. */
  drops?: (message: Message) => boolean;
  readonly server: AdminServer;
  /** In front of the server. The member advertises it. */
  readonly proxy: TcpProxy;
  /** Cuts the node off from its peers, in both directions. */
  isIsolated: boolean;
}

export const until = <T>(check: () => T | Promise<T>): Promise<T> =>
  vi.waitFor(check, { timeout: 20_000, interval: 10 });
export const range = (count: number, from = 0): number[] => Array.from({ length: count }, (_, i) => from + i);
export const portOf = ({ server }: Member): number => Number(new URL(server.url).port);

/** Nodes in one process, each with its admin API on a real socket. */
export class Cluster {
  readonly members: Member[] = [];
  private readonly clients: RemoteNode[] = [];

  static async start(
    size: number,
    admin: AdminServerOptions = {},
    options: Partial<RaftNodeOptions<unknown, unknown, unknown, unknown>> = {},
    backup?: readonly Uint8Array[],
  ): Promise<Cluster> {
    const cluster = new Cluster();
    const network = new MemoryNetwork();
    const peers = range(size, 1).map((port) => ({ id: `n${port}`, address: 'memory', port }));
    for (const { id: nodeId, port } of peers) {
      const [proxy, journal] = [await TcpProxy.start(), new Journal()];
      const transport = memoryTransport({ network, port });
      const send = transport.send.bind(transport);
      const isCut = (to: string): boolean =>
        cluster.members.some(({ node, isIsolated }) => isIsolated && [nodeId, to].includes(node.nodeId));
      transport.send = (to, message) => (isCut(to) || member.drops?.(message) ? undefined : send(to, message));
      const storage = memoryStorage();
      if (backup) await RaftNode.restore(Readable.from(backup), storage, { nodeId, address: 'memory', port });
      const node = new RaftNode({
        nodeId,
        peers,
        adminUrl: `${admin.tls === undefined ? 'http' : 'https'}://${proxy.address}/consensus`,
        stateMachine: journal,
        storage,
        transport,
        heartbeatIntervalMs: 30,
        electionTimeoutMinMs: 250,
        electionTimeoutMaxMs: 500,
        // A busy machine must not make a leader step down.
        loopStallTimeoutMs: 60_000,
        diskStallTimeoutMs: 60_000,
        ...options,
      });
      const member = { node, journal, server: adminServer(node, { ...admin, port: 0 }), proxy, isIsolated: false };
      await member.server.start();
      proxy.target = () => portOf(member);
      cluster.members.push(member);
    }
    await Promise.all(cluster.members.map(({ node }) => node.start()));
    await Promise.all(cluster.members.map(({ node }) => node.barrier()));
    return cluster;
  }

  get leader(): Member {
    return this.members.find(({ node, isIsolated }) => node.isLeader && !isIsolated)!;
  }

  get follower(): Member {
    return this.members.find(({ node }) => node.state === 'running' && !node.isLeader)!;
  }

  async connect(options: Partial<ConnectOptions> = {}): Promise<RemoteNode> {
    const remote = await connect({ endpoints: this.members.map(({ proxy }) => proxy.address), ...options });
    this.clients.push(remote);
    return remote;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all(this.clients.map((remote) => remote.close({ timeoutMs: 0 })));
    for (const { proxy } of this.members) proxy.close();
    await Promise.all(this.members.map(({ server }) => server.stop({ timeoutMs: 100 })));
    await Promise.all(this.members.map(({ node }) => node.stop({ graceful: false })));
  }
}
