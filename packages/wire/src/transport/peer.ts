import { type Lane, laneOf, type Message, type PeerAddress, type PeerTransportStats } from '@raft/core';
import type { CircuitBreaker } from '@raft/resilience';
import type { Environment } from './environment.js';
import type { Purpose } from './greeting.js';
import { Link } from './link.js';
import { LossReport } from './loss-report.js';

/** Another node as seen from this one: where it is, the links to it, and whether it can be reached. */
export class Peer {
  /** By lane, or by type of message. */
  private readonly links = new Map<string, { readonly lane: Lane; readonly link: Link }>();
  private readonly losses: LossReport;
  private readonly circuit: CircuitBreaker;
  /** What the node was told last: false after a loss, also on a connection that stays. */
  private reachable = false;

  constructor(
    private address: PeerAddress,
    private readonly environment: Environment,
  ) {
    const { context, circuits } = environment;
    this.circuit = circuits.to(address.id);
    this.losses = new LossReport(context.clock, (reason) => {
      this.reachable = false;
      context.onUnreachable(address.id, reason);
    });
  }

  get stats(): PeerTransportStats {
    const links = [...this.links.values()].map(({ link }) => link);
    return {
      id: this.address.id,
      reachable: links.some(({ isUp }) => isUp),
      reconnects: links.reduce((sum, { reconnects }) => sum + reconnects, 0),
      queuedBytes: links.reduce((sum, { queuedBytes }) => sum + queuedBytes, 0),
      circuit: this.circuit.status.state,
    };
  }

  /** Throws `RAFT_INTERNAL` when the message cannot be encoded. */
  send(message: Message): void {
    const lane = laneOf(message);
    if (!this.environment.settings.multiplexing) {
      this.link(lane, message.type).send(message);
      return;
    }
    // Heartbeats are to find their way before bulk does.
    if (lane !== 'control') this.link('control').open();
    this.link(lane).send(message);
  }

  /** What was sent so far leaves now. */
  flush(): void {
    for (const { link } of this.links.values()) link.flush();
  }

  /** Something for the peer was lost before it came near a link. */
  lose(reason: string): void {
    this.losses.add(reason);
  }

  /** Makes `address` the one to dial. */
  redirect(address: PeerAddress): void {
    if (address.address === this.address.address && address.port === this.address.port) return;
    this.address = address;
    this.circuit.reset();
    for (const { link } of this.links.values()) link.redirect(address);
  }

  /** The peer has dialled this node out of the process of `session`. */
  expect(session: string): void {
    this.circuit.reset();
    for (const { link } of this.links.values()) link.expect(session);
  }

  /** The peer has replaced a connection to this node: those in the other direction may be dead as well. */
  probe(): void {
    for (const { link } of this.links.values()) link.probe();
  }

  /** Puts new connections in the place of those of `lane`. */
  renew(lane: Lane): void {
    for (const entry of this.links.values()) if (entry.lane === lane) entry.link.renew();
  }

  close(): void {
    this.losses.stop();
    for (const { link } of this.links.values()) link.close();
  }

  private link(lane: Lane, channel = ''): Link {
    const key = channel === '' ? lane : channel;
    const existing = this.links.get(key);
    if (existing !== undefined) return existing.link;
    const purpose: Purpose = { lane, channel };
    // Where votes and heartbeats get through, the rest soon will.
    const circuit = (): CircuitBreaker | undefined => (lane === 'control' || this.isHeard ? undefined : this.circuit);
    const link = new Link(this.address, purpose, circuit, this.environment, {
      onUp: () => this.onUp(lane),
      onRecovered: (dialledAt) => this.onRecovered(lane, dialledAt),
      onLoss: (reason) => this.losses.add(reason),
    });
    this.links.set(key, { lane, link });
    return link;
  }

  private get isHeard(): boolean {
    return [...this.links.values()].some(({ lane, link }) => lane === 'control' && link.isUp);
  }

  /** What ended one connection has often ended the others, without a sign. */
  private onRecovered(lane: Lane, dialledAt: number): void {
    if (lane === 'control') for (const { link } of this.links.values()) link.replaceIfSilentSince(dialledAt);
  }

  private onUp(lane: Lane): void {
    // Votes and heartbeats get through: so will the rest.
    if (lane === 'control') this.circuit.reset();
    // What was lost before belongs to the time before.
    this.losses.reset();
    if (this.reachable) return;
    this.reachable = true;
    this.environment.context.onReachable(this.address.id);
  }
}
