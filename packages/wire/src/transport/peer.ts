import { type Lane, laneOf } from '@raft/base/helpers';
import type { AddressProblem, Message, PeerAddress, PeerTransportStats } from '@raft/core';
import type { CircuitBreaker } from '@raft/resilience';
import { familyProblem, nameProblem } from './address-problem.js';
import type { Connection } from './carrier.js';
import { isHolding } from './departures.js';
import type { Environment } from './environment.js';
import type { Purpose } from './handshakes.js';
import { Link } from './link.js';
import { LossReport } from './loss-report.js';

/** A remote node: its address, its links and its reachability. */
export class Peer {
  /** By lane, or by type of message. */
  private readonly links = new Map<string, { readonly lane: Lane; readonly link: Link }>();
  private readonly losses: LossReport;
  private readonly circuit: CircuitBreaker;
  /** The reachability last reported to the node. False after a loss, even if the connection survives. */
  private reachable = false;
  /** A control link whose connection has closed, until the peer is connected again or reported as down. */
  private closedLink: Link | undefined;
  private wasEverUp = false;
  /** The session with which the peer last dialled this node. Each start has a new one. */
  private session: string | undefined;
  /** From the latest dial of the control lane. The other lanes may not be dialled again for long. */
  private handshakeProblem: AddressProblem | undefined;

  constructor(
    private address: PeerAddress,
    private readonly environment: Environment,
    private readonly hasInbound: () => boolean,
  ) {
    const { context, circuits } = environment;
    this.circuit = circuits.to(address.id);
    this.losses = new LossReport(context.clock, (reason, cause) => {
      this.reachable = false;
      context.onUnreachable(address.id, reason, cause);
    });
  }

  get queuedBytes(): number {
    let bytes = 0;
    for (const { link } of this.links.values()) bytes += link.queuedBytes;
    return bytes;
  }

  get stats(): PeerTransportStats {
    const links = [...this.links.values()].map(({ link }) => link);
    const addressProblem = links.some(({ isDown }) => isDown) ? this.addressProblem : undefined;
    return {
      id: this.address.id,
      reachable: links.some(({ isUp }) => isUp),
      reconnects: links.reduce((sum, { reconnects }) => sum + reconnects, 0),
      queuedBytes: this.queuedBytes,
      circuit: this.circuit.status.state,
      ...(addressProblem !== undefined && { addressProblem }),
    };
  }

  /** The session of the process that this node has a connection to; undefined if it has none. */
  get connectedSession(): string | undefined {
    return [...this.links.values()].find(({ link }) => link.isUp)?.link.session;
  }

  /** Throws `RAFT_INTERNAL` when the message cannot be encoded. */
  send(message: Message): void {
    const lane = laneOf(message);
    if (!this.environment.settings.multiplexing) {
      this.link(lane, message.type).send(message);
      return;
    }
    // Open the control lane first, so that heartbeats connect before bulk traffic.
    if (lane !== 'control') this.link('control').open();
    this.link(lane).send(message);
  }

  /** Flushes the messages sent so far, and adds the connections that have not sent all of them to `busy`. */
  flush(busy: Connection[]): void {
    for (const { link } of this.links.values()) {
      const { connection } = link;
      connection?.flush();
      if (connection !== undefined && isHolding(connection)) busy.push(connection);
    }
  }

  /** Reports a message that was lost before it reached a link. */
  lose(reason: string): void {
    this.losses.add(reason);
  }

  /** Makes `address` the one to dial. */
  redirect(address: PeerAddress): void {
    if (address.address === this.address.address && address.port === this.address.port) return;
    this.address = address;
    this.handshakeProblem = undefined;
    // The node applies a reason to the peer's current address. A late "c is at this address" would teach discovery
    // that c is at the new one, and this peer might never be dialled there again.
    this.losses.replaceReason('its address has changed');
    this.circuit.reset();
    for (const { link } of this.links.values()) link.redirect(address);
  }

  /** The peer dialled this node with `session`. */
  expect(session: string): void {
    this.circuit.reset();
    for (const { link } of this.links.values()) link.expect(session);
    // Only once for each start: otherwise two nodes whose connections keep breaking would dial each other without a pause.
    if (session === this.session) return;
    this.session = session;
    for (const { link } of this.links.values()) link.endBackoff();
  }

  /** The peer has replaced a connection to this node: those in the other direction may be dead as well. */
  probe(): void {
    for (const { link } of this.links.values()) link.probe();
  }

  /** Once the connections in both directions have closed, a dial shows whether the peer's process has ended. */
  checkIfDown(): void {
    if (this.environment.context.onPeerDown !== undefined && !this.hasInbound()) this.closedLink?.reconnect();
  }

  /** Renews the connections of `lane`. */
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
    // The control lane bypasses the circuit breaker and serves as its probe.
    const circuit = (): CircuitBreaker | undefined => (lane === 'control' || this.isHeard ? undefined : this.circuit);
    const link: Link = new Link(this.address, purpose, circuit, this.environment, {
      onUp: () => this.onUp(lane),
      onRecovered: (dialledAt) => this.onRecovered(lane, dialledAt),
      onClosed: (wasUp) => {
        if (lane === 'control') this.onControlClosed(link, wasUp);
      },
      onFailed: (problem) => {
        if (lane === 'control') this.handshakeProblem = problem;
      },
      onLoss: (reason) => this.losses.add(reason),
    });
    this.links.set(key, { lane, link });
    return link;
  }

  private get addressProblem(): AddressProblem | undefined {
    const { address, environment, wasEverUp } = this;
    return (
      nameProblem(address.address, environment) ??
      this.handshakeProblem ??
      (wasEverUp ? undefined : familyProblem(address.address, environment))
    );
  }

  private get isHeard(): boolean {
    return [...this.links.values()].some(({ lane, link }) => lane === 'control' && link.isUp);
  }

  /** The failure that broke one connection has often silently broken the others. */
  private onRecovered(lane: Lane, dialledAt: number): void {
    if (lane === 'control') for (const { link } of this.links.values()) link.replaceIfSilentSince(dialledAt);
  }

  private onControlClosed(link: Link, wasUp: boolean): void {
    if (wasUp) {
      this.closedLink = link;
      this.checkIfDown();
    } else if (this.closedLink !== undefined && !this.hasInbound()) {
      this.closedLink = undefined;
      this.environment.context.onPeerDown?.(this.address.id);
    }
  }

  private onUp(lane: Lane): void {
    this.closedLink = undefined;
    this.wasEverUp = true;
    this.handshakeProblem = undefined;
    // The control lane works again, so the other lanes should too.
    if (lane === 'control') this.circuit.reset();
    // Earlier losses are no longer relevant.
    this.losses.reset();
    if (this.reachable) return;
    this.reachable = true;
    this.environment.context.onReachable(this.address.id);
  }
}
