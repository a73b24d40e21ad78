import { isDeepStrictEqual } from 'node:util';
import {
  type Clock,
  type LocalIdentity,
  type Logger,
  type LossCause,
  type Message,
  type NodeDescription,
  type Sender,
  silentLogger,
  systemClock,
  systemRandom,
  type Transport,
} from '@raft/core';
import { plain } from './messages.js';
import { Signal } from './signal.js';

export interface Received {
  readonly from: Sender;
  readonly message: Message;
}

export interface Reachability {
  readonly peerId: string;
  readonly reachable: boolean;
  readonly reason: string;
  readonly cause?: LossCause;
}

export interface TestNodeOptions {
  /** Default: the clock of this machine. */
  readonly clock?: Clock;
  /** Default: silent. */
  readonly logger?: Logger;
  /** Default 50. */
  readonly maxReconnectDelayMs?: number;
  /** Default: no limit is advertised. */
  readonly maxCommandBytes?: number;
  /** Default: the node has no `describe`. */
  readonly description?: NodeDescription;
  /** How long `until` waits. Default 30,000. */
  readonly patienceMs?: number;
}

/** How often a test repeats a message that may be lost, as consensus repeats its heartbeats. */
const repeatMs = 10;

/** A fake node that records its transport's callbacks. */
export class TestNode {
  readonly received: Received[] = [];
  readonly reachability: Reachability[] = [];
  /** Callbacks made after the transport stopped. Must be 0. */
  lateCalls = 0;
  private readonly changed = new Signal();
  private stopped = false;

  constructor(
    readonly identity: LocalIdentity,
    readonly transport: Transport,
    private readonly options: TestNodeOptions = {},
  ) {}

  get id(): string {
    return this.identity.nodeId;
  }

  start(): Promise<void> {
    const {
      clock = systemClock,
      logger = silentLogger,
      maxReconnectDelayMs = 50,
      maxCommandBytes,
      description,
    } = this.options;
    return this.transport.start({
      identity: this.identity,
      clock,
      random: systemRandom,
      logger,
      maxReconnectDelayMs,
      ...(maxCommandBytes !== undefined && { maxCommandBytes }),
      ...(description !== undefined && { describe: () => description }),
      onMessage: (from, message) => this.record(() => this.received.push({ from, message })),
      onReachable: (peerId) => this.record(() => this.reachability.push({ peerId, reachable: true, reason: '' })),
      onUnreachable: (peerId, reason, cause) =>
        this.record(() => this.reachability.push({ peerId, reachable: false, reason, ...(cause && { cause }) })),
    });
  }

  async stop(): Promise<void> {
    await this.transport.stop();
    this.stopped = true;
  }

  /** Adds `other` as a peer, at its own address or at `at`. */
  knows(other: TestNode, at = other.transport.address()): void {
    this.transport.addPeer({ id: other.id, ...at });
  }

  until(condition: () => boolean, what: string): Promise<void> {
    return this.changed.until(condition, `${this.id}: ${what}`, this.options.patienceMs);
  }

  async receives(count: number): Promise<readonly Received[]> {
    await this.until(() => this.received.length >= count, `the delivery of ${count} messages`);
    return this.received;
  }

  async losesContact(peerId: string): Promise<Reachability> {
    const find = () => this.reachability.find((event) => event.peerId === peerId && !event.reachable);
    await this.until(() => find() !== undefined, `onUnreachable for ${peerId}, which must report every loss`);
    return find()!;
  }

  /** Sends `message` again and again until `to` has received it: messages may be lost while nodes reconnect. */
  async sendUntilReceived(to: TestNode, message: Message): Promise<void> {
    let seen = to.received.length;
    const sent = plain(message);
    const isIt = (r: Received) =>
      r.from.id === this.id && r.message.type === message.type && isDeepStrictEqual(plain(r.message), sent);
    const arrived = () => {
      const news = to.received.slice(seen);
      seen += news.length;
      return news.some(isIt);
    };
    this.transport.send(to.id, message);
    const repeat = setInterval(() => this.transport.send(to.id, { ...message }), repeatMs);
    try {
      await to.until(arrived, `a ${message.type} from ${this.id}`);
    } finally {
      clearInterval(repeat);
    }
  }

  private record(remember: () => void): void {
    if (this.stopped) this.lateCalls++;
    remember();
    this.changed.notify();
  }
}
