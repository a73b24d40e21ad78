import { MemoryNetwork, memoryStorage, memoryTransport, RaftNode } from '@raft/core';
import { KvStateMachine } from '@raft/kv';
import { machineNode } from '../../src/machines/client.ts';
import { MapWithMachines } from '../../src/machines/map-with-machines.ts';

/** Members in memory, each of which can be started with any definition: beside the map, or as `stateMachine`. */
export class DeployedCluster {
  nodes = [];
  definitions = [];
  storages;
  readonly #network = new MemoryNetwork();
  readonly #peers;

  constructor(
    size,
    readonly form = 'machines',
  ) {
    this.#peers = [...'abc'].slice(0, size).map((id, i) => ({ id, address: 'memory', port: i + 1 }));
    this.storages = this.#peers.map(() => memoryStorage());
  }

  get all() {
    return this.#peers.map((_, i) => i);
  }

  /** Without a definition, the member has the map alone. */
  async start(i, definition, options = {}) {
    const made = definition?.create();
    const beside = { stateMachine: made ? new MapWithMachines({ seats: made }) : new KvStateMachine() };
    const node = new RaftNode({
      nodeId: this.#peers[i].id,
      peers: this.#peers,
      ...(this.form === 'machines' ? beside : made),
      storage: this.storages[i],
      transport: memoryTransport({ network: this.#network, port: this.#peers[i].port }),
      ...options,
    });
    if (this.form !== 'machines') node.machineCode.declare('seats');
    node.closed.catch(() => {});
    this.nodes[i] = node;
    this.definitions[i] = definition;
    await node.start();
  }

  /** What `joinCluster` waits for after the start. */
  async current(i) {
    const node = this.nodes[i];
    try {
      await node.catchUp({ timeoutMs: 60_000 });
      await node.confirmState();
    } catch (error) {
      await node.stop({ graceful: false });
      throw node.failure ?? error;
    }
  }

  async join(i, definition, options) {
    await this.start(i, definition, options);
    await this.current(i);
  }

  joinAll(definition, options) {
    return Promise.all(this.all.map((i) => this.join(i, definition, options)));
  }

  stop(i) {
    return this.nodes[i].stop();
  }

  /** To the others, this looks like a blocked event loop. */
  silence(i, ms) {
    const { id } = this.#peers[i];
    this.#network.isolate(id);
    setTimeout(() => this.#network.cuts.delete(id), ms);
  }

  kill(i) {
    return this.nodes[i].stop({ graceful: false });
  }

  at(i) {
    const node = this.nodes[i];
    const made = this.definitions[i];
    return made.client(this.form === 'machines' ? machineNode(node, 'seats', { made }) : node);
  }

  async [Symbol.asyncDispose]() {
    await Promise.all(this.nodes.map((node) => node.stop({ graceful: false })));
  }
}
