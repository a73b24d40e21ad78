import type { LookupFunction } from 'node:net';
import { hostAndPort, type NamedDial } from '@raft/base/helpers';
import { type PeerAddress, RaftError, type RaftErrorCode, type RaftErrorOptions, type Timer } from '@raft/core';
import { decodeHandshakeReply, encodeHandshake } from '../handshake/codec.js';
import { anyNode, type Handshake, type HandshakeReply } from '../handshake/handshake.js';
import { proofOf } from '../handshake/proof.js';
import { checkReply, refusalError } from '../handshake/rules.js';
import { wireLimits } from '../limits.js';
import { isBrokenOff, isTlsRejection } from './address-problem.js';
import { Backlog } from './backlog.js';
import { type Connection, type DialEvents, type Frame, FrameKind, frameOf } from './carrier.js';
import type { Environment } from './environment.js';
import { type Agreement, agreementFrom, helloTo, type Purpose } from './handshakes.js';
import { IdleTimer } from './idle-timer.js';
import { KeepAlive, type KeepAliveTimes } from './keep-alive.js';
import { isKeyed } from './keys.js';
import { DialAttempts } from './plain-fallback.js';

export interface OutboundEvents {
  /** The handshake is done: messages may be written to the connection. */
  onUp(connection: Connection, agreement: Agreement): void;
  /** Lost, or never established. Called once, and not after `close`. */
  onDown(reason: RaftError): void;
  /** Nothing was sent for a while, and the connection was closed. Called once, instead of `onDown`. */
  onIdle(): void;
  /** The peer asks for this connection to be replaced. */
  onRenew(): void;
  /** The look-up of the peer's name has failed. The dial goes on, at the last known address. */
  onNameFailed(): void;
  /** The dial uses the last known address, and the peer's name now has another one. */
  onMoved(): void;
}

/** Votes and heartbeats wait for a dead connection at most this many reconnect delays: two elections. */
const silentReconnects = 8;

/** A handshake takes several round trips, and both ends may be busy. */
const leastHandshakeMs = 1_000;

/** Minimum pong timeout for entries and snapshots: dropping their connection loses more than dropping a heartbeat's. */
const leastBulkAnswerMs = 1_000;

/** If a name has several addresses and all fail, Node's error has no message of its own. */
function messageOf(error: Error): string {
  return error instanceof AggregateError ? error.errors.map(({ message }) => message).join(', ') : error.message;
}

/** Begins at a random one of a name's addresses. A resolver would put this host's own first, every time. */
function rotated(lookup: LookupFunction, random: () => number): LookupFunction {
  return (host, options, done) =>
    lookup(host, { ...options, all: true }, (error, found) => {
      if (error !== null || typeof found === 'string') return done(error, found);
      const first = Math.floor(random() * found.length);
      if (options.all === true) done(null, [...found.slice(first), ...found.slice(0, first)]);
      else done(null, found[first]!.address, found[first]!.family);
    });
}

/** One connection that this node has dialled. */
export class Outbound implements DialEvents {
  /** Whether TLS has rejected one end in any attempt of this dial. */
  hasTlsFailed = false;
  private connection: Connection;
  private readonly attempts: DialAttempts;
  private readonly name: NamedDial;
  private readonly hello: Handshake;
  private readonly helloBytes: Uint8Array;
  private readonly handshakeMs: number;
  private handshakeTimer: Timer | undefined;
  /** The handshake reply, held until its proof arrives. */
  private unproved: { readonly reply: HandshakeReply; readonly bytes: Uint8Array } | undefined;
  private agreement: Agreement | undefined;
  private idle: IdleTimer | undefined;
  private keepAlive: KeepAlive | undefined;
  private readonly backlog: Backlog;
  private respondedAt: number;
  private closed = false;
  /** Unanswered pings. */
  private pings = 0;
  private onDrained: ((isRead: boolean) => void) | undefined;

  constructor(
    private readonly peer: PeerAddress,
    private readonly purpose: Purpose,
    private readonly environment: Environment,
    private readonly events: OutboundEvents,
    /** Consecutive failed dials before this one. */
    failures = 0,
  ) {
    const { context, settings, secrets, names } = environment;
    this.respondedAt = context.clock.now();
    this.backlog = new Backlog(this.respondedAt, 0);
    this.hello = helloTo(peer.id, purpose, environment);
    this.helloBytes = encodeHandshake(this.hello);
    // The first packet may have been lost, so an urgent lane retries early. In case the peer is only slow, each retry
    // waits longer.
    const urgentMs = Math.max(leastHandshakeMs, silentReconnects * context.maxReconnectDelayMs) * 2 ** failures;
    const patienceMs = purpose.lane === 'control' ? urgentMs : Number.POSITIVE_INFINITY;
    this.handshakeMs = Math.min(settings.connectionTimeoutMs, patienceMs);
    this.name = names.dial({ onFailed: events.onNameFailed, onMoved: events.onMoved });
    this.attempts = new DialAttempts(isKeyed(settings) ? secrets.keys : []);
    this.connection = this.dial();
  }

  /** The peer's session, once the handshake is done. */
  get session(): string | undefined {
    return this.agreement?.session;
  }

  /** When the peer last responded on this connection, or the dial time if it has not yet. */
  get lastResponseAt(): number {
    return this.respondedAt;
  }

  /** Checks soon whether the connection is alive. Loses nothing if it is. */
  probe(): void {
    this.keepAlive?.probe();
  }

  /** Records that a message was written. */
  touch(): void {
    const now = this.environment.context.clock.now();
    this.idle?.touch(now);
    this.keepAlive?.touch(now);
  }

  /** Sends what can be sent without blocking, then closes. */
  close(): void {
    if (!this.release()) return;
    if (this.agreement === undefined) this.connection.destroy();
    else this.connection.end();
  }

  /** Closes the connection once the peer has read everything. `onDone` gets false if the connection is lost first. */
  drain(onDone: (isRead: boolean) => void): void {
    this.onDrained = onDone;
    this.idle?.stop();
    this.keepAlive ??= this.startKeepAlive();
    // The peer responds in order, so the pong confirms all earlier messages.
    this.keepAlive.pingNow();
  }

  onOpen(): void {
    this.write(FrameKind.handshake, this.helloBytes);
  }

  onFrame(frame: Frame): void {
    if (this.closed) return;
    try {
      this.read(frame);
    } catch (error) {
      this.down(RaftError.from(error));
    }
  }

  onClosed(cause: Error | undefined): void {
    if (this.closed) return;
    this.hasTlsFailed ||= cause !== undefined && isTlsRejection(cause);
    if (this.attempts.advance()) this.connection = this.dial();
    else if (this.attempts.isBlocked) this.onBlocked(cause);
    else if (cause === undefined) this.onHangUp();
    else this.onError(cause);
  }

  /** All attempts belong to one dial, so the waiting messages stay, and the peer counts as failed only after the last. */
  private dial(): Connection {
    const { carrier, context } = this.environment;
    this.handshakeTimer?.cancel();
    this.handshakeTimer = context.clock.setTimer(() => this.onHandshakeTimeout(), this.handshakeMs);
    const lookup = this.peer.id === anyNode ? rotated(this.name.lookup, context.random) : this.name.lookup;
    const connection = carrier.dial(this.peer, this, lookup, this.attempts.options);
    connection.maxPayloadBytes = wireLimits.handshakeBytes;
    return connection;
  }

  private read({ kind, payload }: Frame): void {
    if (this.agreement !== undefined) this.onLater(kind);
    else if (this.unproved !== undefined) this.onProof(kind, payload, this.unproved);
    else this.onReply(kind, payload);
  }

  private onReply(kind: FrameKind, payload: Buffer): void {
    if (kind !== FrameKind.handshakeReply) {
      this.fail('RAFT_CONNECTION_FAILED', 'it did not answer the handshake');
      return;
    }
    this.attempts.onAnswer();
    const { clusterSecret, allowUnauthenticated } = this.environment.settings;
    const reply = decodeHandshakeReply(payload);
    const handshakeResult = checkReply(reply, this.hello);
    if (!handshakeResult.accepted) this.down(refusalError(handshakeResult.refusal, reply.nodeId));
    else if (clusterSecret === undefined) this.up(reply);
    else if (reply.nonce.length > 0) this.unproved = { reply, bytes: payload };
    else if (allowUnauthenticated) this.up(reply);
    else this.fail('RAFT_UNAUTHENTICATED', 'it has no cluster secret (clusterSecret)');
  }

  private onProof(kind: FrameKind, payload: Buffer, { reply, bytes }: NonNullable<typeof this.unproved>): void {
    const key = this.environment.secrets.provedBy(payload, this.helloBytes, bytes);
    this.unproved = undefined;
    if (kind !== FrameKind.proof || key === undefined) {
      this.fail('RAFT_UNAUTHENTICATED', 'it has a different cluster secret (clusterSecret)');
    } else if (this.attempts.rejects(key)) {
      this.connection.destroy();
    } else {
      this.write(FrameKind.proof, proofOf(key.secret, 'dialler', this.helloBytes, bytes));
      this.up(reply);
    }
  }

  private onLater(kind: FrameKind): void {
    if (kind === FrameKind.pong) this.onPong();
    else if (kind === FrameKind.renew) this.events.onRenew();
    else this.fail('RAFT_CONNECTION_FAILED', `it sent a frame of kind ${kind} to its dialler`);
  }

  private onPong(): void {
    this.pings--;
    this.respondedAt = this.environment.context.clock.now();
    this.backlog.onPong(this.respondedAt);
    // While draining, only the last pong counts: the deadline stays armed for it.
    if (this.onDrained !== undefined && this.pings > 0) this.keepAlive?.extend();
    else this.keepAlive?.onPong();
    if (this.onDrained === undefined || this.pings > 0) return;
    this.close();
    this.onDrained(true);
  }

  private up(reply: HandshakeReply): void {
    const { context, settings } = this.environment;
    this.handshakeTimer?.cancel();
    this.name.end();
    this.respondedAt = context.clock.now();
    this.agreement = agreementFrom(reply, this.environment);
    this.environment.peerLimits.record(this.peer.id, reply.limits);
    // Only empty frames may follow.
    this.connection.maxPayloadBytes = 0;
    this.idle = new IdleTimer(context.clock, settings.idleTimeoutMs, () => this.onIdle());
    if (settings.keepAlive) this.keepAlive = this.startKeepAlive();
    this.events.onUp(this.connection, this.agreement);
  }

  private startKeepAlive(): KeepAlive {
    const { context } = this.environment;
    let atPing = { sentBytes: 0, unsentBytes: 0 };
    const look = () => {
      const { sentBytes, unsentBytes } = this.connection;
      atPing = { sentBytes, unsentBytes };
    };
    return new KeepAlive(context.clock, this.keepAliveTimes(), {
      ping: () => {
        look();
        this.backlog.onPing(context.clock.now(), atPing.sentBytes + atPing.unsentBytes);
        this.pings++;
        this.write(FrameKind.ping);
      },
      isBacklogDraining: () => {
        const { sentBytes, unsentBytes } = atPing;
        look();
        return unsentBytes > 0 && atPing.sentBytes > sentBytes;
      },
      onSilence: () => this.fail('RAFT_CONNECTION_TIMEOUT', 'it does not respond to pings'),
    });
  }

  private keepAliveTimes(): KeepAliveTimes {
    const { context, settings } = this.environment;
    const idle = { intervalMs: settings.keepAliveIntervalMs, timeoutMs: settings.keepAliveTimeoutMs };
    const longestMs = settings.timeoutMs / 2;
    const urgentMs = Math.min(longestMs, (silentReconnects * context.maxReconnectDelayMs) / 2);
    if (this.purpose.lane === 'control') return { ...idle, busyIntervalMs: urgentMs, busyTimeoutMs: () => urgentMs };
    const busyTimeoutMs = () => {
      // Certificate rotation must lose nothing, even on a connection that has just become slow.
      if (this.onDrained !== undefined) return longestMs;
      return Math.min(longestMs, Math.max(urgentMs, leastBulkAnswerMs) + this.backlog.delayMs);
    };
    return { ...idle, busyIntervalMs: urgentMs / 2, busyTimeoutMs };
  }

  private onHandshakeTimeout(): void {
    this.fail('RAFT_CONNECTION_TIMEOUT', this.withNameProblem(`no handshake within ${this.handshakeMs} ms`));
  }

  private withNameProblem(reason: string): string {
    return this.agreement === undefined ? this.name.explain(reason) : reason;
  }

  private onIdle(): void {
    this.close();
    this.events.onIdle();
  }

  private onError(cause: Error): void {
    const isBroken = this.agreement === undefined && isBrokenOff(cause);
    const details = { ...(cause instanceof RaftError && cause.details), isBrokenOff: isBroken };
    this.fail('RAFT_CONNECTION_FAILED', this.withNameProblem(messageOf(cause)), { cause, details });
  }

  private onBlocked(cause: Error | undefined): void {
    const what =
      'it has the cluster secret, but only plain connections reach it: let any proxy on the way pass TLS through';
    this.fail('RAFT_CONNECTION_FAILED', what, { cause, details: { isBrokenOff: true } });
  }

  /** A peer that rejects the certificate sends no reason: the connection just closes. */
  private onHangUp(): void {
    const isRefused = this.agreement === undefined && this.environment.settings.tls !== undefined;
    const what = `the peer closed the connection${isRefused ? '; check its log for a rejected certificate or another transport' : ''}`;
    const details = { mayBeRestart: !isRefused, isBrokenOff: this.agreement === undefined };
    this.fail('RAFT_CONNECTION_FAILED', what, { details });
  }

  private fail(code: RaftErrorCode, what: string, options?: RaftErrorOptions): void {
    const { id, address, port } = this.peer;
    this.down(new RaftError(code, id === anyNode ? what : `${id} at ${hostAndPort(address, port)}: ${what}`, options));
  }

  private down(reason: RaftError): void {
    if (!this.release()) return;
    this.connection.destroy();
    if (this.onDrained === undefined) this.events.onDown(reason);
    else this.onDrained(false);
  }

  private write(kind: FrameKind, payload: Uint8Array = new Uint8Array()): void {
    this.connection.write(frameOf(this.environment.carrier, kind, payload));
  }

  private release(): boolean {
    if (this.closed) return false;
    this.closed = true;
    this.handshakeTimer?.cancel();
    this.name.end();
    this.idle?.stop();
    this.keepAlive?.stop();
    return true;
  }
}
