import { type AdminServer, type AdminServerOptions, adminServer } from '@raft/admin-http';
import { type Message, RaftNode } from '@raft/core';
import { vi } from 'vitest';
import { range } from '../../../../tooling/vitest/lists.ts';
import { TestCluster } from '../../../../tooling/vitest/test-cluster.ts';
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
export const portOf = ({ server }: Member): number => Number(new URL(server.url).port);

const timing = { heartbeatIntervalMs: 30, electionTimeoutMinMs: 250, electionTimeoutMaxMs: 500 };

/** Each member has its admin API on a real socket, behind a proxy. */
export class Cluster extends TestCluster<Member> {
  readonly #clients: RemoteNode[] = [];

  static start(size: number, admin: AdminServerOptions = {}, options = {}, backup?: Uint8Array[]): Promise<Cluster> {
    const cluster = new Cluster(async (place) => {
      const { nodeId, transport } = place;
      const proxy = await TcpProxy.start();
      const journal = new Journal();
      const send = transport.send.bind(transport);
      const isCut = (to: string): boolean =>
        cluster.members.some(({ node, isIsolated }) => isIsolated && [nodeId, to].includes(node.nodeId));
      transport.send = (to, message) => (isCut(to) || member.drops?.(message) ? undefined : send(to, message));
      const adminUrl = `${admin.tls === undefined ? 'http' : 'https'}://${proxy.address}/consensus`;
      const node = new RaftNode({ ...place, ...timing, adminUrl, stateMachine: journal, ...options });
      const server = adminServer(node, { ...admin, port: 0 });
      const member = { node, journal, server, proxy, isIsolated: false, close: () => server.stop({ timeoutMs: 100 }) };
      await server.start();
      proxy.target = () => portOf(member);
      return member;
    });
    const ids = range(size, 1).map((n) => `n${n}`);
    return cluster.start(ids, backup);
  }

  override get leader(): Member {
    return this.members.find(({ node, isIsolated }) => node.isLeader && !isIsolated)!;
  }

  async connect(options: Partial<ConnectOptions> = {}): Promise<RemoteNode> {
    const remote = await connect({ endpoints: this.members.map(({ proxy }) => proxy.address), ...options });
    this.#clients.push(remote);
    return remote;
  }

  override async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all(this.#clients.map((remote) => remote.close({ timeoutMs: 0 })));
    for (const { proxy } of this.members) proxy.close();
    await super[Symbol.asyncDispose]();
  }
}
