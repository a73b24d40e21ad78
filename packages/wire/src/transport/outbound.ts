import { type PeerAddress, RaftError, type RaftErrorCode, type Timer } from '@raft/core';
import { decodeHandshakeReply, encodeHandshake } from '../handshake/codec.js';
import type { Handshake, HandshakeReply } from '../handshake/handshake.js';
import { isProof, proofOf } from '../handshake/proof.js';
import { checkReply, refusalError } from '../handshake/rules.js';
import { wireLimits } from '../limits.js';
import { hostAndPort } from './address.js';
import { Backlog } from './backlog.js';
import { type Connection, type DialEvents, type Frame, FrameKind, frameOf } from './carrier.js';
import type { Environment } from './environment.js';
import { type Agreement, agreementFrom, helloTo, type Purpose } from './greeting.js';
import { IdleWatch } from './idle-watch.js';
import { KeepAlive, type KeepAliveTimes } from './keep-alive.js';

export interface OutboundEvents {
  /** The handshake is done: messages may be written to the connection. */
  onUp(connection: Connection, agreement: Agreement): void;
  /** Lost, or never established. Called once, and not after `close`. */
  onDown(reason: RaftError): void;
  /** Nothing was sent for a while, and the connection was closed. Called once, instead of `onDown`. */
  onIdle(): void;
  /** The peer wants another connection in place of this one. */
  onRenew(): void;
}

/** Votes and heartbeats are not to wait for a dead connection longer than this many reconnect delays: two elections. */
const silentReconnects = 8;

/** A handshake takes several round trips, and both ends may be busy. */
const leastHandshakeMs = 1_000;

/** Dropping a connection for entries or snapshots loses more than dropping one for heartbeats: its pong has at least this long. */
const leastBulkAnswerMs = 1_000;

/** One connection that this node has dialled. */
export class Outbound implements DialEvents {
  private readonly connection: Connection;
  private readonly hello: Handshake;
  private readonly helloBytes: Uint8Array;
  private readonly handshakeTimer: Timer;
  /** The answer, while the proof that belongs to it is awaited. */
  private unproved: { readonly reply: HandshakeReply; readonly bytes: Uint8Array } | undefined;
  private agreement: Agreement | undefined;
  private idle: IdleWatch | undefined;
  private keepAlive: KeepAlive | undefined;
  private readonly backlog: Backlog;
  private signAt: number;
  private closed = false;
  /** Signs of life that were asked for and have not come. */
  private pings = 0;
  private onDrained: ((isRead: boolean) => void) | undefined;

  constructor(
    private readonly peer: PeerAddress,
    private readonly purpose: Purpose,
    private readonly environment: Environment,
    private readonly events: OutboundEvents,
    /** How many before it have failed in a row. */
    failures = 0,
  ) {
    const { context, settings, carrier } = environment;
    this.signAt = context.clock.now();
    this.backlog = new Backlog(this.signAt, 0);
    this.hello = helloTo(peer.id, purpose, environment);
    this.helloBytes = encodeHandshake(this.hello);
    // The network may have swallowed the first word of a dialler whose messages are urgent. Where that is not the reason, the
    // next one has longer.
    const urgentMs = Math.max(leastHandshakeMs, silentReconnects * context.maxReconnectDelayMs) * 2 ** failures;
    const patienceMs = purpose.lane === 'control' ? urgentMs : Number.POSITIVE_INFINITY;
    const handshakeMs = Math.min(settings.connectionTimeoutMs, patienceMs);
    this.handshakeTimer = context.clock.setTimer(() => this.onHandshakeTimeout(handshakeMs), handshakeMs);
    this.connection = carrier.dial(peer, this);
    this.connection.maxPayloadBytes = wireLimits.handshakeBytes;
  }

  /** The peer's session, once the handshake is done. */
  get session(): string | undefined {
    return this.agreement?.session;
  }

  /** When the peer last answered on this connection; before its first answer, when it was dialled. */
  get lastSign(): number {
    return this.signAt;
  }

  /** Finds out soon whether the connection is alive. Nothing is lost if it is. */
  probe(): void {
    this.keepAlive?.probe();
  }

  /** A message is written. */
  touch(): void {
    const now = this.environment.context.clock.now();
    this.idle?.touch(now);
    this.keepAlive?.touch(now);
  }

  /** Closes the connection after what the peer takes without waiting. */
  close(): void {
    if (!this.release()) return;
    if (this.agreement === undefined) this.connection.destroy();
    else this.connection.end();
  }

  /** Closes the connection once the peer has read everything, or is lost before that: `onDone` hears which. */
  drain(onDone: (isRead: boolean) => void): void {
    this.onDrained = onDone;
    this.idle?.stop();
    this.keepAlive ??= this.startKeepAlive();
    // It answers in the order in which it reads.
    this.keepAlive.hurry();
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
    this.fail('RAFT_CONNECTION_FAILED', cause?.message ?? this.hangUp(), cause);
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
    const reply = decodeHandshakeReply(payload);
    const verdict = checkReply(reply, this.hello);
    if (!verdict.accepted) this.down(refusalError(verdict.refusal));
    else if (this.environment.settings.clusterSecret === undefined) this.up(reply);
    else if (reply.nonce.length === 0) this.fail('RAFT_UNAUTHENTICATED', 'it knows no cluster secret (clusterSecret)');
    else this.unproved = { reply, bytes: payload };
  }

  private onProof(kind: FrameKind, payload: Buffer, { reply, bytes }: NonNullable<typeof this.unproved>): void {
    const { clusterSecret = '' } = this.environment.settings;
    const expected = proofOf(clusterSecret, 'acceptor', this.helloBytes, bytes);
    if (kind !== FrameKind.proof || !isProof(payload, expected)) {
      this.fail('RAFT_UNAUTHENTICATED', 'it knows another cluster secret (clusterSecret)');
      return;
    }
    this.write(FrameKind.proof, proofOf(clusterSecret, 'dialler', this.helloBytes, bytes));
    this.up(reply);
  }

  private onLater(kind: FrameKind): void {
    if (kind === FrameKind.pong) this.onPong();
    else if (kind === FrameKind.renew) this.events.onRenew();
    else this.fail('RAFT_CONNECTION_FAILED', `it sent a frame of kind ${kind} to its dialler`);
  }

  private onPong(): void {
    this.pings--;
    this.signAt = this.environment.context.clock.now();
    this.backlog.onPong(this.signAt);
    // While draining, only the last pong counts: the deadline stays armed for it.
    if (this.onDrained !== undefined && this.pings > 0) this.keepAlive?.extend();
    else this.keepAlive?.onPong();
    if (this.onDrained === undefined || this.pings > 0) return;
    this.close();
    this.onDrained(true);
  }

  private up(reply: HandshakeReply): void {
    const { context, settings } = this.environment;
    this.handshakeTimer.cancel();
    this.signAt = context.clock.now();
    this.agreement = agreementFrom(reply, this.environment);
    this.environment.peerLimits.record(this.peer.id, reply.limits);
    // Only empty frames may follow.
    this.connection.maxPayloadBytes = 0;
    this.idle = new IdleWatch(context.clock, settings.idleTimeoutMs, () => this.onIdle());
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
      isTaking: () => {
        const { sentBytes, unsentBytes } = atPing;
        look();
        return unsentBytes > 0 && atPing.sentBytes > sentBytes;
      },
      onSilence: () => this.fail('RAFT_CONNECTION_TIMEOUT', 'it gives no sign of life'),
    });
  }

  private keepAliveTimes(): KeepAliveTimes {
    const { context, settings } = this.environment;
    const idle = { intervalMs: settings.keepAliveIntervalMs, timeoutMs: settings.keepAliveTimeoutMs };
    const longestMs = settings.timeoutMs / 2;
    const urgentMs = Math.min(longestMs, (silentReconnects * context.maxReconnectDelayMs) / 2);
    if (this.purpose.lane === 'control') return { ...idle, busyIntervalMs: urgentMs, busyTimeoutMs: () => urgentMs };
    const busyTimeoutMs = () => {
      // A rotation of certificates is to lose nothing, also on a connection that has just become slow.
      if (this.onDrained !== undefined) return longestMs;
      return Math.min(longestMs, Math.max(urgentMs, leastBulkAnswerMs) + this.backlog.delayMs);
    };
    return { ...idle, busyIntervalMs: urgentMs / 2, busyTimeoutMs };
  }

  private onHandshakeTimeout(limitMs: number): void {
    this.fail('RAFT_CONNECTION_TIMEOUT', `no handshake within ${limitMs} ms`);
  }

  private onIdle(): void {
    this.close();
    this.events.onIdle();
  }

  /** A certificate that is not accepted cannot be answered: the connection just ends. */
  private hangUp(): string {
    const isRefused = this.agreement === undefined && this.environment.settings.tls !== undefined;
    return isRefused ? 'it was closed there; its log says whether it accepts the certificate' : 'it was closed there';
  }

  private fail(code: RaftErrorCode, what: string, cause?: Error): void {
    const { id, address, port } = this.peer;
    this.down(new RaftError(code, `${id} at ${hostAndPort(address, port)}: ${what}`, { cause }));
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
    this.handshakeTimer.cancel();
    this.idle?.stop();
    this.keepAlive?.stop();
    return true;
  }
}
