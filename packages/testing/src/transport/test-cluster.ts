import assert from 'node:assert/strict';
import type { LocalIdentity } from '@raft/core';
import { defaultPatienceMs, eventually, mustSettle } from '../kit/waiting.js';
import type { TestCertificates } from './certificates.js';
import type { TransportConformance, TransportFixture, TransportSettings } from './fixture.js';
import { RecordingLogger } from './recording-logger.js';
import { TcpProxy } from './tcp-proxy.js';
import { TestNode, type TestNodeOptions } from './test-node.js';

/** The message limit in tests: large enough for a snapshot chunk, and small enough to exceed cheaply. */
export const maxMessageBytes = 1024 * 1024;

/** The command limit that the test nodes advertise. */
export const maxCommandBytes = 100_000;

type Timing = Pick<TestNodeOptions, 'maxReconnectDelayMs'>;

/** For a test that blocks both nodes. With the kit's short timeouts, a busy machine would make a connection look dead. */
export const unhurried: Timing = { maxReconnectDelayMs: 10_000 };

/** The nodes of one test. */
export class TestCluster {
  /** What the nodes have logged. */
  readonly logger = new RecordingLogger();
  /** See `TransportConformance.effort`. */
  readonly effort: number;
  private readonly patienceMs: number;
  private readonly nodes: TestNode[] = [];
  private readonly others: { close(): Promise<void> }[] = [];

  constructor(
    private readonly fixture: TransportFixture,
    private readonly options: Pick<TransportConformance, 'certificates' | 'effort' | 'patienceMs'>,
  ) {
    this.effort = options.effort ?? 1;
    this.patienceMs = options.patienceMs ?? defaultPatienceMs;
  }

  /** Only for cases that need `certificates`. */
  async certificates(): Promise<TestCertificates> {
    if (this.options.certificates === undefined) throw new Error('this case must list certificates in its needs');
    return this.options.certificates();
  }

  /** A node that was not started. */
  make(
    nodeId: string,
    identity: Partial<LocalIdentity> = {},
    settings: Partial<TransportSettings> = {},
    timing: Timing = {},
  ): TestNode {
    const transport = this.fixture.create({ port: 0, maxMessageBytes, nodeId, ...settings });
    const whole = { clusterId: 'kit', nodeId, incarnation: `data of ${nodeId}`, ...identity };
    const node = new TestNode(whole, transport, {
      logger: this.logger,
      patienceMs: this.patienceMs,
      maxCommandBytes,
      ...timing,
    });
    this.nodes.push(node);
    return node;
  }

  async start(
    nodeId: string,
    identity: Partial<LocalIdentity> = {},
    settings: Partial<TransportSettings> = {},
    timing: Timing = {},
  ): Promise<TestNode> {
    const node = this.make(nodeId, identity, settings, timing);
    await node.start();
    return node;
  }

  /** Stops the node, and starts another run of it at the same address. */
  async restart(node: TestNode, identity: Partial<LocalIdentity> = {}): Promise<TestNode> {
    const { port } = node.transport.address();
    await this.stop(node);
    return this.start(node.id, { incarnation: `${node.identity.incarnation}, restarted`, ...identity }, { port });
  }

  /** Waits for `condition`, or fails with `rule`. */
  eventually(condition: () => boolean, rule: string): Promise<void> {
    return eventually(this.patienceMs, condition, rule);
  }

  /** Asserts that what `sender` has sent to `receiver` is reported as lost, and not delivered. */
  async assertRejected(sender: TestNode, receiver: TestNode): Promise<void> {
    const isDelivered = () => receiver.received.some(({ from }) => from.id === sender.id);
    const isReported = () => sender.reachability.some(({ reachable }) => !reachable);
    await this.eventually(() => isDelivered() || isReported(), 'onUnreachable must report a rejected message');
    assert.ok(!isDelivered(), 'a message was delivered that the handshake must reject');
  }

  /** Two nodes that know each other. */
  async pair(settings: Partial<TransportSettings> = {}, timing: Timing = {}): Promise<readonly [TestNode, TestNode]> {
    const a = await this.start('a', {}, settings, timing);
    const b = await this.start('b', {}, settings, timing);
    a.knows(b);
    b.knows(a);
    return [a, b];
  }

  /** Two nodes that know each other, the first one through a proxy in front of the second. */
  async pairWithProxy(): Promise<{ readonly a: TestNode; readonly b: TestNode; readonly proxy: TcpProxy }> {
    const [a, b] = await this.pair();
    const proxy = this.use(await TcpProxy.start(b.transport.address()));
    a.knows(b, proxy.address);
    return { a, b, proxy };
  }

  /** Registers a resource to close after the test. */
  use<T extends { close(): Promise<void> }>(closable: T): T {
    this.others.push(closable);
    return closable;
  }

  async close(): Promise<void> {
    const stopped = await Promise.allSettled(this.nodes.map((node) => this.stop(node)));
    const closed = await Promise.allSettled(this.others.map((other) => other.close()));
    await this.fixture.close?.();
    for (const one of [...stopped, ...closed]) if (one.status === 'rejected') throw one.reason;
  }

  private stop(node: TestNode): Promise<void> {
    return mustSettle(this.patienceMs, node.stop(), 'stop must close every connection, and not wait for a peer');
  }
}
