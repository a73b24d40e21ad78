import { type Command, CommandRejected, RaftNode, type StateMachine } from '@raft/core';
import { type Place, TestCluster } from '../../../../tooling/vitest/test-cluster.ts';
import { type AdminServerOptions, adminClient, adminServer } from '../../src/index.js';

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

type Options = AdminServerOptions & { readonly token?: string };
export type Member = Awaited<ReturnType<typeof createMember>>;
export type Cluster = TestCluster<Member>;

/** A node with its admin API on a real socket. It advertises a made-up URL, because its port is not known yet. */
async function createMember(place: Place, options: Options = {}) {
  const node = new RaftNode({ ...place, adminUrl: `http://${place.nodeId}.test/consensus`, stateMachine: new Names() });
  const server = adminServer(node, { ...options, port: 0 });
  await server.start();
  const client = adminClient({ url: server.url, token: options.token });
  return { node, server, client, close: () => server.stop({ timeoutMs: 100 }) };
}

export function startCluster(ids: readonly string[], options?: Options): Promise<Cluster> {
  return new TestCluster((place) => createMember(place, options)).start(ids);
}

/** A node that nobody has made a member. */
export async function startAlone(nodeId: string, then?: (node: RaftNode) => Promise<void>): Promise<Cluster> {
  const cluster = new TestCluster(createMember);
  const { node } = await cluster.add(nodeId, 1);
  await node.start();
  await then?.(node);
  return cluster;
}
