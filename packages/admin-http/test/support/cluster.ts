import {
  type Command,
  CommandRejected,
  MemoryNetwork,
  memoryStorage,
  memoryTransport,
  RaftNode,
  type StateMachine,
} from '@raft/core';
import {
  type AdminClient,
  type AdminServer,
  type AdminServerOptions,
  adminClient,
  adminServer,
} from '../../src/index.js';

/** Remembers values by name, and refuses to forget. */
class Names implements StateMachine<Command, unknown, string, unknown> {
  private names = new Map<string, unknown>();
  apply({ command }: { readonly command: Command }): unknown {
    if (command?.type === 'forget') throw new CommandRejected('nothing is forgotten here');
    const { key, value } = (command?.payload ?? {}) as { key?: string; value?: unknown };
    this.names.set(String(key), value);
    return this.names.size;
  }
  query(key: string): unknown {
    return this.names.get(String(key)) ?? null;
  }
  async *snapshot(): AsyncGenerator<Uint8Array> {
    yield Buffer.from(JSON.stringify([...this.names]));
  }
  async restore(snapshot: AsyncIterable<Uint8Array>): Promise<void> {
    const chunks: Uint8Array[] = [];
    for await (const chunk of snapshot) chunks.push(chunk);
    this.names = new Map(JSON.parse(Buffer.concat(chunks).toString()) as [string, unknown][]);
  }
}

export interface Member {
  readonly node: RaftNode<Command, unknown, string, unknown>;
  readonly server: AdminServer;
  readonly client: AdminClient;
}

/** Nodes in one process, each with its admin API on a real socket. */
export class Cluster {
  readonly members: Member[] = [];
  readonly network = new MemoryNetwork();

  static async start(
    ids: readonly string[],
    options: AdminServerOptions & { readonly token?: string } = {},
  ): Promise<Cluster> {
    const cluster = new Cluster();
    const peers = ids.map((id, i) => ({ id, address: 'memory', port: i + 1 }));
    for (const { id: nodeId, port } of peers) await cluster.add(nodeId, port, peers, options);
    await Promise.all(cluster.members.map(({ node }) => node.start()));
    await cluster.members[0]!.node.barrier();
    return cluster;
  }

  /** A node that nobody has made a member. */
  static async startAlone(
    nodeId: string,
    then: (node: Member['node']) => Promise<void> = async () => {},
  ): Promise<Cluster> {
    const cluster = new Cluster();
    const { node } = await cluster.add(nodeId, 1, [], {});
    await node.start();
    await then(node);
    return cluster;
  }

  async add(
    nodeId: string,
    port: number,
    peers: { id: string; address: string; port: number }[],
    options: AdminServerOptions & { readonly token?: string },
  ): Promise<Member> {
    // The URL has to be known before the node is made, and the server needs the node.
    const transport = memoryTransport({ network: this.network, port });
    const adminUrl = `http://${nodeId}.test/consensus`;
    const node = new RaftNode<Command, unknown, string, unknown>({
      nodeId,
      peers,
      adminUrl,
      stateMachine: new Names(),
      storage: memoryStorage(),
      transport,
    });
    const server = adminServer(node, { ...options, port: 0 });
    await server.start();
    const { token } = options;
    const client = adminClient({ url: server.url, ...(token !== undefined && { token }) });
    const member = { node, server, client };
    this.members.push(member);
    return member;
  }

  get leader(): Member {
    return this.members.find(({ node }) => node.isLeader)!;
  }

  get follower(): Member {
    return this.members.find(({ node }) => !node.isLeader)!;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all(this.members.map(({ server }) => server.stop({ timeoutMs: 100 })));
    await Promise.all(this.members.map(({ node }) => node.stop({ graceful: false })));
  }
}
