import type { AddressProblem, Message, PeerAddress, RaftError, Timer } from '@raft/core';
import { Backoff, type CircuitBreaker } from '@raft/resilience';
import type { Connection } from './carrier.js';
import { type Dialled, dialThrough } from './dial.js';
import type { Environment } from './environment.js';
import type { Agreement, Purpose } from './handshakes.js';
import { LinkDiagnosis } from './link-diagnosis.js';
import { Outbound, type OutboundEvents } from './outbound.js';
import { Outbox } from './outbox.js';

export interface LinkEvents {
  /** A connection was established. */
  onUp(): void;
  /** Follows `onUp` if the previous connection was lost or failed. The new one was dialled at `dialledAt`. */
  onRecovered(dialledAt: number): void;
  /**
   * A connection or a dial was closed or refused by the other side, or the peer's name failed to resolve. A timeout or a
   * rejected handshake does not count.
   */
  onClosed(wasUp: boolean): void;
  /** A connection or a dial has failed; with a `problem` if the settings of the two nodes may differ. */
  onFailed(problem: AddressProblem | undefined): void;
  /** Messages were or may have been dropped. */
  onLoss(reason: string | RaftError): void;
}

/**
 * - `idle`: nothing to send.
 * - `dialling`: messages wait for the connection.
 * - `up`: connected. Here and in `dialling`, `replacement` is a newer dial that will take over.
 * - `backoff`: a dial failed. Messages are dropped for the same `reason`; if there were any, the link dials again after the delay.
 * - `closed`: final.
 */
type State =
  | { readonly name: 'idle' }
  | { readonly name: 'dialling'; readonly connection: Dialled; replacement?: Dialled | undefined }
  | { readonly name: 'up'; readonly connection: Dialled; readonly since: number; replacement: Dialled | undefined }
  | { readonly name: 'backoff'; readonly timer: Timer; readonly reason: RaftError; wanted: boolean }
  | { readonly name: 'closed' };

/** A connection that lasted this long was stable, so the next dial needs no backoff. */
const stableMs = 1_000;
/** The first attempt after a failure waits no longer than this. */
const firstDelayMs = 50;

/** Minimum age of a pending dial before a second one is started. */
const leastHedgeMs = 500;

/** The link to one peer for one purpose. Connects on demand and reconnects after a loss. */
export class Link {
  private state: State = { name: 'idle' };
  private connections = 0;
  /** Failed dials since the last connection. */
  private failures = 0;
  private dialledAt = 0;
  /** A replaced connection, kept until the peer has read all of it. */
  private draining: Dialled | undefined;
  /**
   * A renewal waits for a pending dial, which may use the old certificate. It also waits for the end of `draining`: the
   * peer closes a connection that was replaced twice, read or not.
   */
  private isRenewalDue = false;
  private readonly diagnosis: LinkDiagnosis;
  private readonly outbox: Outbox;
  private readonly backoff: Backoff;

  /** @param circuit returns the current circuit breaker, if any; votes and heartbeats never have one */
  constructor(
    private peer: PeerAddress,
    private readonly purpose: Purpose,
    private readonly circuit: () => CircuitBreaker | undefined,
    private readonly environment: Environment,
    private readonly events: LinkEvents,
  ) {
    const { random, maxReconnectDelayMs } = environment.context;
    this.backoff = new Backoff({ retryDelayMs: firstDelayMs, maxRetryDelayMs: maxReconnectDelayMs, random });
    this.diagnosis = new LinkDiagnosis(environment, (level, message) => this.log(level, message));
    this.outbox = new Outbox(environment, (bytes) => this.onOversize(bytes));
  }

  get session(): string | undefined {
    return this.state.name === 'up' ? this.state.connection.session : undefined;
  }

  get isUp(): boolean {
    return this.state.name === 'up';
  }

  /** Whether a connection is needed and missing: a dial is pending, or the last one has failed. */
  get isDown(): boolean {
    return this.state.name === 'dialling' || this.failures > 0;
  }

  /** The connection that takes the messages, if there is one. */
  get connection(): Connection | undefined {
    return this.outbox.connection;
  }

  get queuedBytes(): number {
    return this.outbox.bytes;
  }

  /** Connections that were made after the first one. */
  get reconnects(): number {
    return Math.max(0, this.connections - 1);
  }

  /** Sends the message if it has a chance to arrive. Throws `RAFT_INTERNAL` when it cannot be encoded. */
  send(message: Message): void {
    this.open();
    if (this.state.name === 'backoff') {
      this.state.wanted = true;
      this.events.onLoss(this.state.reason);
    } else if (this.state.name !== 'closed') {
      if (this.purpose.lane === 'control') this.sendUrgent(message);
      else this.sendBulk(message);
    }
  }

  private sendUrgent(message: Message): void {
    this.push(message);
    if (this.state.name === 'up') this.state.connection.touch();
    else this.hedge();
  }

  /** A due ping goes first: behind a large message it would need a longer timeout. */
  private sendBulk(message: Message): void {
    if (this.state.name === 'up') this.state.connection.touch();
    this.push(message);
  }

  /**
   * A dial that began during a partition may hang although the network works again, and a vote must not wait for its timeout.
   * A second dial runs beside it; the first one keeps its time, because the peer may only be slow.
   */
  private hedge(): void {
    const afterMs = Math.max(leastHedgeMs, 2 * this.environment.context.maxReconnectDelayMs);
    if (this.now() - this.dialledAt >= afterMs) this.dialBeside();
  }

  /** Starts a second dial beside a pending one. The first that succeeds gets the waiting messages. */
  private dialBeside(): void {
    const { state, peer, purpose, environment } = this;
    if (state.name !== 'dialling') return;
    state.replacement?.close();
    this.dialledAt = this.now();
    state.replacement = this.connect((events) => new Outbound(peer, purpose, environment, events, this.failures));
  }

  private push(message: Message): void {
    const { carrier, settings, traffic } = this.environment;
    const frame = this.environment.encode(message);
    const bytes = frame.length - carrier.headerBytes;
    if (bytes > settings.maxMessageBytes) this.onOversize(bytes);
    else if (this.outbox.push(frame)) traffic.countSent(message.type, bytes);
    else this.events.onLoss(`its send queue is full (${this.outbox.bytes} bytes)`);
  }

  /** Dials unless a connection exists or is pending. */
  open(): void {
    if (this.state.name === 'idle') this.dial();
  }

  /** Dials now, or after the backoff, even with nothing to send. */
  reconnect(): void {
    this.open();
    if (this.state.name === 'backoff') this.state.wanted = true;
  }

  /** Ends the delay after a failed dial, and dials if a connection was wanted meanwhile. */
  endBackoff(): void {
    const { state } = this;
    if (state.name !== 'backoff') return;
    state.timer.cancel();
    this.state = { name: 'idle' };
    if (state.wanted) this.dial();
  }

  /** Changes the peer's address. */
  redirect(peer: PeerAddress): void {
    this.peer = peer;
    if (this.state.name === 'idle' || this.state.name === 'closed') return;
    this.leave();
    this.backoff.reset();
    this.dial();
    this.events.onLoss('its address has changed');
  }

  /** Records the peer's current session. A connection to an earlier one is dead even if TCP has not noticed. */
  expect(session: string): void {
    if (this.state.name !== 'up' || this.state.connection.session === session) return;
    this.leave();
    this.dial();
    this.events.onLoss('it was restarted');
  }

  /**
   * Replaces the connection after a certificate change. No message is lost: the old connection is used until the new
   * one is up.
   */
  renew(): void {
    this.isRenewalDue = true;
    this.renewIfDue();
  }

  private renewIfDue(): void {
    if (!this.isRenewalDue || this.state.name !== 'up') return;
    if (this.state.replacement !== undefined || this.draining !== undefined) return;
    this.isRenewalDue = false;
    this.state.replacement = this.connect((events) => new Outbound(this.peer, this.purpose, this.environment, events));
  }

  /** Checks soon whether the connection is alive. Loses nothing if it is. */
  probe(): void {
    if (this.state.name === 'up') this.state.connection.probe();
  }

  /**
   * The network failed before `time` and has recovered. A connection or dial that has been silent since then is
   * probably dead, so it is replaced without waiting for its timeout.
   */
  replaceIfSilentSince(time: number): void {
    const { state } = this;
    if (state.name !== 'up' && state.name !== 'dialling') return;
    if ((this.draining ?? state.connection).lastResponseAt >= time) return;
    // Messages that wait for a dial can wait for the next one.
    if (state.name === 'dialling') this.closeDials();
    else this.leave();
    this.dial();
    if (state.name === 'up') this.events.onLoss('its connections were replaced after the one for heartbeats was lost');
  }

  close(): void {
    this.leave();
    this.state = { name: 'closed' };
  }

  private dial(): void {
    const { peer, purpose, environment } = this;
    const circuit = this.circuit();
    this.isRenewalDue = false;
    this.dialledAt = this.now();
    const connection = this.connect((events) =>
      circuit === undefined
        ? new Outbound(peer, purpose, environment, events, this.failures)
        : dialThrough(circuit, peer, purpose, environment, events),
    );
    this.state = { name: 'dialling', connection };
  }

  /** Routes a connection's events to the link, unless it is only a pending replacement. */
  private connect(dial: (events: OutboundEvents) => Dialled): Dialled {
    const isReplacement = () => this.replacement === dialled;
    const dialled = dial({
      onUp: (connection, agreement) => {
        if (isReplacement() && this.state.name === 'up') this.switchTo(dialled, connection, agreement);
        else this.onUp(dialled, connection, agreement);
      },
      onDown: (reason) => {
        if (isReplacement()) this.dropReplacement(reason);
        else this.onDown(reason);
      },
      onIdle: () => {
        // The replacement of an idle connection is not needed either.
        if (this.state.name === 'up') this.state.replacement?.close();
        this.outbox.clear();
        this.state = { name: 'idle' };
      },
      onRenew: () => this.renew(),
      // A deleted pod's name fails at once, but its address only goes silent. The fast failover must not wait for that.
      onNameFailed: () => {
        if (this.state.name === 'dialling') this.events.onClosed(false);
      },
      onMoved: () => this.dialBeside(),
    });
    return dialled;
  }

  private onUp(dialled: Dialled, connection: Connection, agreement: Agreement): void {
    const { state, replacement } = this;
    const hasOvertaken = replacement === dialled;
    const hadFailed = this.failures > 0 || hasOvertaken;
    if (hasOvertaken && state.name === 'dialling') state.connection.close();
    // A pending second dial stays the replacement, because the peer treats the newer connection as current.
    this.enter(dialled, hasOvertaken ? undefined : replacement);
    this.diagnosis.connected();
    this.outbox.attach(connection, agreement);
    this.events.onUp();
    if (hadFailed) this.events.onRecovered(this.dialledAt);
    this.renewIfDue();
  }

  /** Switches to the new connection once the peer has read everything on the old one. */
  private switchTo(replacement: Dialled, connection: Connection, agreement: Agreement): void {
    const { state } = this;
    this.outbox.finish();
    this.outbox.detach();
    this.enter(replacement);
    if (state.name !== 'up') return;
    this.draining = state.connection;
    this.draining.drain((isRead) => {
      this.draining = undefined;
      if (!isRead) this.events.onLoss('its old connection ended before everything was read');
      if (this.state.name === 'up' && this.state.connection === replacement) this.outbox.attach(connection, agreement);
      this.renewIfDue();
    });
    this.log('info', 'renewed its connection');
  }

  private dropReplacement(reason: RaftError): void {
    const { state } = this;
    if (state.name === 'up' || state.name === 'dialling') state.replacement = undefined;
    if (state.name === 'up') {
      this.log('warn', `a new connection is not accepted, the old one stays in use: ${reason.message}`);
    }
    this.renewIfDue();
  }

  private get replacement(): Dialled | undefined {
    return this.state.name === 'up' || this.state.name === 'dialling' ? this.state.replacement : undefined;
  }

  private enter(connection: Dialled, replacement?: Dialled): void {
    this.connections++;
    this.failures = 0;
    this.state = { name: 'up', connection, since: this.now(), replacement };
  }

  private onDown(reason: RaftError): void {
    const { state, replacement } = this;
    const problem = this.diagnosis.problemOf(this.peer, reason);
    this.events.onFailed(problem);
    this.failures++;
    this.outbox.clear();
    const wasStable = state.name === 'up' && this.now() - state.since >= stableMs;
    const lost = wasStable ? 'stable connection' : 'brief connection';
    const { peer, failures, connections } = this;
    const after = state.name === 'up' ? lost : 'dial';
    this.diagnosis.failed({ peer, reason, problem, after, failures, hasEverConnected: connections > 0 });
    if (replacement !== undefined) {
      this.state = { name: 'dialling', connection: replacement };
    } else if (wasStable) {
      this.backoff.reset();
      this.state = { name: 'idle' };
    } else {
      this.backOff(reason);
    }
    this.events.onLoss(reason);
    if (reason.code === 'RAFT_CONNECTION_FAILED') this.events.onClosed(state.name === 'up');
  }

  private backOff(reason: RaftError): void {
    const timer = this.environment.context.clock.setTimer(() => this.endBackoff(), this.backoff.next());
    this.state = { name: 'backoff', timer, reason, wanted: false };
  }

  /** Leaves the current state without reporting anything. */
  private leave(): void {
    const { state } = this;
    this.draining?.close();
    this.draining = undefined;
    if (state.name === 'up') this.outbox.finish();
    this.closeDials();
    if (state.name === 'backoff') state.timer.cancel();
    this.outbox.clear();
  }

  private closeDials(): void {
    this.replacement?.close();
    if (this.state.name === 'up' || this.state.name === 'dialling') this.state.connection.close();
  }

  private onOversize(bytes: number): void {
    const { id: peer } = this.peer;
    const message = `a message of ${bytes} bytes was dropped: it exceeds maxMessageBytes of this node or of ${peer}; raise that limit`;
    this.environment.throttle.log('error', `oversize ${peer} ${this.purpose.lane}`, { peer, ...this.purpose }, message);
    this.events.onLoss(`it does not accept a message of ${bytes} bytes`);
  }

  private log(level: 'debug' | 'info' | 'warn' | 'error', message: string): void {
    this.environment.context.logger[level]({ peer: this.peer.id, ...this.purpose }, message);
  }

  private now(): number {
    return this.environment.context.clock.now();
  }
}
