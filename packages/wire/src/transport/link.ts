import type { Message, PeerAddress, RaftError, Timer } from '@raft/core';
import { Backoff, type CircuitBreaker } from '@raft/resilience';
import type { Connection } from './carrier.js';
import { type Dialled, dialThrough } from './dial.js';
import type { Environment } from './environment.js';
import type { Agreement, Purpose } from './greeting.js';
import { Outbound, type OutboundEvents } from './outbound.js';
import { Outbox } from './outbox.js';

export interface LinkEvents {
  /** A connection was established. */
  onUp(): void;
  /** Follows `onUp` when the connection before it was lost or could not be made. The new one was dialled at `dialledAt`. */
  onRecovered(dialledAt: number): void;
  /** Messages were or may have been dropped. */
  onLoss(reason: string): void;
}

/**
 * `idle`: nothing to send. `dialling`: messages wait for the connection. `up`. In both, an heir is a newer dial that is to take its place.
 * `resting`: dialling failed and is not tried again yet; messages are dropped, and if there was one, dialling follows the
 * rest. `closed`: for ever.
 */
type State =
  | { readonly name: 'idle' }
  | { readonly name: 'dialling'; readonly connection: Dialled; heir?: Dialled | undefined }
  | { readonly name: 'up'; readonly connection: Dialled; readonly since: number; heir: Dialled | undefined }
  | { readonly name: 'resting'; readonly timer: Timer; wanted: boolean }
  | { readonly name: 'closed' };

/** A connection that lasted this long was a good one: the next attempt follows at once. */
const stableMs = 1_000;
/** The first attempt after a failure waits no longer than this. */
const firstDelayMs = 50;

/** No second dial is begun beside one that is younger than this. */
const leastHedgeMs = 500;
/** After so many connections in a row that did not last, further ones are logged at debug level. */
const loggedFlaps = 3;
const startGraceMs = 10_000;

/** Nodes never start at the same moment: at first, a peer that does not listen yet is no cause for a warning. */
function isStillStarting(reason: string, waitedMs: number): boolean {
  return waitedMs < startGraceMs && /ECONNREFUSED|ENOTFOUND/.test(reason);
}

/** The way to one peer for one purpose: a connection while there is something to say, and another when it is lost. */
export class Link {
  private state: State = { name: 'idle' };
  private connections = 0;
  /** Attempts since there was a connection. */
  private failures = 0;
  /** Connections in a row that were lost before they were stable. */
  private flaps = 0;
  private dialledAt = 0;
  /** A connection whose place another one takes, until everything on it was read. */
  private former: Dialled | undefined;
  private lastComplaint: string | undefined;
  private firstFailedAt: number | undefined;
  private readonly outbox: Outbox;
  private readonly backoff: Backoff;

  /** @param circuit what dialling goes through at the moment, if anything: nothing may hold back votes and heartbeats */
  constructor(
    private peer: PeerAddress,
    private readonly purpose: Purpose,
    private readonly circuit: () => CircuitBreaker | undefined,
    private readonly environment: Environment,
    private readonly events: LinkEvents,
  ) {
    const { random, maxReconnectDelayMs } = environment.context;
    this.backoff = new Backoff({ retryDelayMs: firstDelayMs, maxRetryDelayMs: maxReconnectDelayMs, random });
    this.outbox = new Outbox(environment, (bytes) => this.onOversize(bytes));
  }

  get isUp(): boolean {
    return this.state.name === 'up';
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
    if (this.state.name === 'resting') {
      this.state.wanted = true;
      this.events.onLoss('it is not connected');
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

  /** A ping that is due goes first: behind a large message it would have to be given time for that message. */
  private sendBulk(message: Message): void {
    if (this.state.name === 'up') this.state.connection.touch();
    this.push(message);
  }

  /**
   * A dial that began during a partition may hang although the network works again, and a vote must not wait for its timeout.
   * A second dial runs beside it; the first one keeps its time, because the peer may only be slow.
   */
  private hedge(): void {
    const { state, peer, purpose, environment } = this;
    const afterMs = Math.max(leastHedgeMs, 2 * environment.context.maxReconnectDelayMs);
    if (state.name !== 'dialling' || this.now() - this.dialledAt < afterMs) return;
    state.heir?.close();
    this.dialledAt = this.now();
    state.heir = this.connect((events) => new Outbound(peer, purpose, environment, events, this.failures));
  }

  flush(): void {
    this.outbox.release();
  }

  private push(message: Message): void {
    const { carrier, settings, traffic } = this.environment;
    const frame = this.environment.encode(message);
    const bytes = frame.length - carrier.headerBytes;
    if (bytes > settings.maxMessageBytes) this.onOversize(bytes);
    else if (this.outbox.push(frame)) traffic.countSent(message.type, bytes);
    else this.events.onLoss(`${this.outbox.bytes} bytes wait for it already`);
  }

  /** Dials if there is no connection and none is to be awaited. */
  open(): void {
    if (this.state.name === 'idle') this.dial();
  }

  /** The peer is to be found elsewhere now. */
  redirect(peer: PeerAddress): void {
    this.peer = peer;
    if (this.state.name === 'idle' || this.state.name === 'closed') return;
    this.leave();
    this.backoff.reset();
    this.dial();
    this.events.onLoss('its address has changed');
  }

  /** The peer's process is the one of `session`: a connection to an earlier one is dead, whatever TCP says. */
  expect(session: string): void {
    if (this.state.name !== 'up' || this.state.connection.session === session) return;
    this.leave();
    this.dial();
    this.events.onLoss('it was restarted');
  }

  /**
   * Puts a new connection in the place of the present one, because certificates have changed. Nothing is lost: the old one
   * is used until the new one is there.
   */
  renew(): void {
    if (this.state.name !== 'up' || this.state.heir !== undefined) return;
    this.state.heir = this.connect((events) => new Outbound(this.peer, this.purpose, this.environment, events));
  }

  /** Finds out soon whether the connection is alive. Nothing is lost if it is. */
  probe(): void {
    if (this.state.name === 'up') this.state.connection.probe();
  }

  /**
   * The network failed before `time` and works now. A connection or a dial without a sign of life since then is probably
   * dead, and is replaced without waiting for its timeout.
   */
  replaceIfSilentSince(time: number): void {
    const { state } = this;
    if (state.name !== 'up' && state.name !== 'dialling') return;
    if ((this.former ?? state.connection).lastSign >= time) return;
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
    this.dialledAt = this.now();
    const connection = this.connect((events) =>
      circuit === undefined
        ? new Outbound(peer, purpose, environment, events, this.failures)
        : dialThrough(circuit, peer, purpose, environment, events),
    );
    this.state = { name: 'dialling', connection };
  }

  /** What happens to a connection concerns the link unless it is only an heir. */
  private connect(dial: (events: OutboundEvents) => Dialled): Dialled {
    const isHeir = () => this.heir === dialled;
    const dialled = dial({
      onUp: (connection, agreement) => {
        if (isHeir() && this.state.name === 'up') this.succeed(dialled, connection, agreement);
        else this.onUp(dialled, connection, agreement);
      },
      onDown: (reason) => {
        if (isHeir()) this.disinherit(reason);
        else this.onDown(reason);
      },
      onIdle: () => {
        // Who would have taken its place is not needed either.
        if (this.state.name === 'up') this.state.heir?.close();
        this.outbox.clear();
        this.state = { name: 'idle' };
      },
      onRenew: () => this.renew(),
    });
    return dialled;
  }

  private onUp(dialled: Dialled, connection: Connection, agreement: Agreement): void {
    const { state, heir } = this;
    const hasOvertaken = heir === dialled;
    const hadFailed = this.failures > 0 || hasOvertaken;
    if (hasOvertaken && state.name === 'dialling') state.connection.close();
    // A second dial that is still under way stays the heir: the peer takes the newer connection for the current one.
    this.enter(dialled, hasOvertaken ? undefined : heir);
    this.lastComplaint = undefined;
    this.log(this.flaps > loggedFlaps ? 'debug' : 'info', 'connected');
    this.outbox.attach(connection, agreement);
    this.events.onUp();
    if (hadFailed) this.events.onRecovered(this.dialledAt);
  }

  /** Once everything on the old connection was read, the new one carries on. */
  private succeed(heir: Dialled, connection: Connection, agreement: Agreement): void {
    const { state } = this;
    this.outbox.finish();
    this.outbox.detach();
    this.enter(heir);
    if (state.name !== 'up') return;
    this.former = state.connection;
    this.former.drain((isRead) => {
      this.former = undefined;
      if (!isRead) this.events.onLoss('its old connection ended before everything was read');
      if (this.state.name === 'up' && this.state.connection === heir) this.outbox.attach(connection, agreement);
    });
    this.log('info', 'renewed its connection');
  }

  private disinherit(reason: RaftError): void {
    const { state } = this;
    if (state.name === 'up' || state.name === 'dialling') state.heir = undefined;
    if (state.name === 'up')
      this.log('warn', `a new connection is not accepted, the old one stays in use: ${reason.message}`);
  }

  private get heir(): Dialled | undefined {
    return this.state.name === 'up' || this.state.name === 'dialling' ? this.state.heir : undefined;
  }

  private enter(connection: Dialled, heir?: Dialled): void {
    this.connections++;
    this.failures = 0;
    this.state = { name: 'up', connection, since: this.now(), heir };
  }

  private onDown(reason: RaftError): void {
    const { state, heir } = this;
    this.failures++;
    this.outbox.clear();
    const wasStable = state.name === 'up' && this.now() - state.since >= stableMs;
    if (state.name === 'up') this.flaps = wasStable ? 0 : this.flaps + 1;
    if (state.name === 'up' && this.flaps > loggedFlaps) this.log('debug', reason.message);
    else this.complain(reason);
    if (heir !== undefined) {
      this.state = { name: 'dialling', connection: heir };
    } else if (wasStable) {
      this.backoff.reset();
      this.state = { name: 'idle' };
    } else {
      this.rest();
    }
    this.events.onLoss(reason.message);
  }

  private rest(): void {
    const timer = this.environment.context.clock.setTimer(() => {
      const wanted = this.state.name === 'resting' && this.state.wanted;
      this.state = { name: 'idle' };
      if (wanted) this.dial();
    }, this.backoff.next());
    this.state = { name: 'resting', timer, wanted: false };
  }

  /** Leaves the present state without a word to anybody. */
  private leave(): void {
    const { state } = this;
    this.former?.close();
    this.former = undefined;
    if (state.name === 'up') this.outbox.finish();
    this.closeDials();
    if (state.name === 'resting') state.timer.cancel();
    this.outbox.clear();
  }

  private closeDials(): void {
    this.heir?.close();
    if (this.state.name === 'up' || this.state.name === 'dialling') this.state.connection.close();
  }

  private onOversize(bytes: number): void {
    const { id: peer } = this.peer;
    const message = `a message of ${bytes} bytes was dropped: it exceeds maxMessageBytes of this node or of ${peer}; raise that limit`;
    this.environment.throttle.log('error', `oversize ${peer} ${this.purpose.lane}`, { peer, ...this.purpose }, message);
    this.events.onLoss(`it does not accept a message of ${bytes} bytes`);
  }

  /** A peer that is down is complained about once, not at every attempt. */
  private complain(reason: RaftError): void {
    this.firstFailedAt ??= this.now();
    if (this.connections === 0 && isStillStarting(reason.message, this.now() - this.firstFailedAt)) {
      this.log(this.failures === 1 ? 'info' : 'debug', reason.message);
      return;
    }
    const isNews = reason.message !== this.lastComplaint && reason.details.retryAfterMs === undefined;
    if (isNews) this.lastComplaint = reason.message;
    this.log(isNews ? 'warn' : 'debug', reason.message);
  }

  private log(level: 'debug' | 'info' | 'warn' | 'error', message: string): void {
    this.environment.context.logger[level]({ peer: this.peer.id, ...this.purpose }, message);
  }

  private now(): number {
    return this.environment.context.clock.now();
  }
}
