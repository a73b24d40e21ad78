import { type Config, type ConfiguredNode, type CreateNodeOptions, createNode } from '@raft/config';
import { MemoryNetwork, type Message } from '@raft/core';
import { onTestFinished } from 'vitest';
import { type Addend, Sum } from '../../../../tooling/vitest/sum.ts';
import { peersOf } from '../../../../tooling/vitest/test-cluster.ts';
import { clock, until } from '../../../../tooling/vitest/virtual-clock.ts';

export { after, clock, until } from '../../../../tooling/vitest/virtual-clock.ts';

export type SumNode = ConfiguredNode<Addend, number, null, number>;
type Options = Partial<CreateNodeOptions<Addend, number, null, number>>;
/** A test's settings, other than the node's identity. */
export type Settings = Omit<Config, 'node_id' | 'peers' | 'bind_port'>;

/** A message on its way, and when it left. */
export interface Sent {
  readonly at: number;
  readonly from: string;
  readonly to: string;
  readonly message: Message;
}

/** A network that remembers what it has carried. */
export class WatchedNetwork extends MemoryNetwork {
  readonly sent: Sent[] = [];

  private muted: { readonly type: string; readonly from: string | undefined } | null = null;

  override deliver(...[from, to, message]: Parameters<MemoryNetwork['deliver']>): string | null {
    const sender = from.context.identity.nodeId;
    this.sent.push({ at: clock.now(), from: sender, to: to.id, message });
    const { type, from: silenced = sender } = this.muted ?? {};
    return message.type === type && sender === silenced ? null : super.deliver(from, to, message);
  }

  /** Silently drops messages of this type, from one node or from all. */
  mute(type: Message['type'], from?: string): void {
    this.muted = { type, from };
  }

  /** The messages of a type, from now on. */
  async during<T extends Message['type']>(type: T, work: () => unknown): Promise<Extract<Message, { type: T }>[]> {
    const before = this.sent.length;
    await work();
    const messages = this.sent.slice(before).map(({ message }) => message);
    return messages.filter((message): message is Extract<Message, { type: T }> => message.type === type);
  }
}

/** Nodes in virtual time. It is no `TestCluster`, because `createNode` must make the storage and transport itself. */
export class Cluster {
  readonly network = new WatchedNetwork();
  readonly nodes: SumNode[] = [];

  constructor(private readonly settings: Settings) {}

  /** Starts nodes `a`, `b`, … with a common configuration and per-node overrides. They stop with the test. */
  static async of(
    size: number,
    settings: Settings = {},
    options: Options = {},
    own: (config: Config) => Settings = () => ({}),
  ): Promise<Cluster> {
    const cluster = new Cluster(settings);
    const peers = peersOf(Array.from({ length: size }, (_, index) => String.fromCharCode(97 + index)));
    const configs = peers.map(({ id, port }): Config => ({ node_id: id, bind_port: port, peers }));
    await Promise.all(configs.map((config) => cluster.add({ ...own(config), ...config }, options)));
    return cluster;
  }

  async add(config: Config, options: Options = {}): Promise<SumNode> {
    const node = await this.make(config, options);
    await node.start();
    return node;
  }

  /** A node that is not started yet. */
  async make(config: Config, options: Options = {}): Promise<SumNode> {
    const base: Settings = {
      bind_addr: 'memory',
      transport: { type: 'memory' },
      storage: { type: 'memory' },
      admin_api: { enabled: false },
      observability: { metrics: { enabled: false } },
    };
    const sources = [base as Config, this.settings as Config, config];
    const node = await createNode(sources, {
      env: {},
      clock,
      stateMachine: new Sum(),
      network: this.network,
      ...options,
    });
    onTestFinished(() => node.stop({ graceful: false }));
    this.nodes.push(node);
    return node;
  }

  async leader(): Promise<SumNode> {
    await until(() => this.nodes.some((node) => node.isLeader));
    return this.nodes.find((node) => node.isLeader)!;
  }
}
