import { Readable } from 'node:stream';
import { MemoryNetwork, memoryStorage, memoryTransport, RaftNode } from '@raft/core';
import { KvClient, type KvNode, KvStateMachine } from '@raft/kv';
import { remoteAccess } from './forms.ts';
import { clock, until } from './virtual-clock.ts';

/** Nodes with the map over a memory network, in virtual time. */
export class KvCluster {
  readonly network = new MemoryNetwork();
  readonly nodes = new Map();
  readonly machines = new Map();
  readonly storages = new Map();
  readonly #access = remoteAccess();

  constructor(
    readonly ids: readonly string[],
    private readonly options = {},
  ) {}

  static async start(ids: readonly string[] = ['a', 'b', 'c'], options = {}): Promise<KvCluster> {
    const cluster = new KvCluster(ids, options);
    await Promise.all(ids.map((id) => cluster.start(id)));
    // `clusterInfo` is too costly to poll throughout the election.
    const isReady = (node) => node.leader !== null && node.clusterInfo().applicationVersion > 1;
    await until(() => [...cluster.nodes.values()].every(isReady));
    return cluster;
  }

  async start(id: string, stateMachine = new KvStateMachine()): Promise<void> {
    if (!this.storages.has(id)) this.storages.set(id, memoryStorage());
    const node = new RaftNode({
      nodeId: id,
      peers: this.ids.map((peer) => ({ id: peer, address: 'memory', port: peer.charCodeAt(0) })),
      stateMachine,
      storage: this.storages.get(id),
      transport: memoryTransport({ network: this.network, port: id.charCodeAt(0) }),
      clock,
      heartbeatIntervalMs: 50,
      electionTimeoutMinMs: 200,
      electionTimeoutMaxMs: 400,
      ...(typeof this.options === 'function' ? this.options(id) : this.options),
    });
    this.nodes.set(id, node);
    this.machines.set(id, stateMachine);
    await node.start();
    await this.#access?.started(node);
  }

  /** What a `KvClient` of this node's process is made of: the node, or a client of it. */
  connection(id: string = this.ids[0]): KvNode {
    return this.#access?.connection(this.nodes.get(id)) ?? this.nodes.get(id);
  }

  kv(id: string = this.ids[0]): KvClient {
    return new KvClient(this.connection(id), { clock });
  }

  /** Uses whichever node runs under this id at the time of a call, as a remote client would. */
  followingKv(id: string = this.ids[0]): KvClient {
    if (this.#access !== undefined) return new KvClient(this.#access.following(id), { clock });
    const methods = ['apply', 'applyMany', 'read', 'watch'];
    const node = methods.map((name) => [name, (...args) => this.nodes.get(id)[name](...args)]);
    return new KvClient(Object.fromEntries(node), { clock });
  }

  get leader(): string {
    return this.ids.find((id) => this.nodes.get(id).isLeader);
  }

  get followers(): string[] {
    return this.ids.filter((id) => id !== this.leader);
  }

  async backup(): Promise<Buffer[]> {
    const chunks: Buffer[] = [];
    for await (const chunk of this.nodes.get(this.leader).backup()) chunks.push(Buffer.from(chunk));
    return chunks;
  }

  /** Loses all nodes, and starts them again from the backup. */
  async restore(backup: readonly Buffer[]): Promise<void> {
    await Promise.all(this.ids.map((id) => this.crash(id)));
    for (const nodeId of this.ids) {
      this.storages.set(nodeId, memoryStorage());
      const place = { nodeId, address: 'memory', port: nodeId.charCodeAt(0) };
      await RaftNode.restore(Readable.from(backup), this.storages.get(nodeId), { ...place, clock });
    }
    await Promise.all(this.ids.map((id) => this.start(id)));
    await until(() => [...this.nodes.values()].every((node) => node.clusterInfo().clusterSize === this.ids.length));
  }

  crash(id: string): Promise<void> {
    return this.nodes.get(id).stop({ graceful: false });
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#access?.close();
    await Promise.all([...this.nodes.keys()].map((id) => this.crash(id)));
  }
}

/** The next `count` values of an iterator, which stays open. */
export async function take(iterator: AsyncIterator<unknown>, count: number): Promise<unknown[]> {
  const values: unknown[] = [];
  while (values.length < count) values.push((await iterator.next()).value);
  return values;
}
