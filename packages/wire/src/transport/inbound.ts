import { type Message, RaftError, type Sender, type Timer } from '@raft/core';
import { decompressMessage } from '../compression.js';
import { decodeMessage } from '../envelope.js';
import { decodeHandshake, encodeHandshakeReply } from '../handshake/codec.js';
import { anyNode, type Handshake } from '../handshake/handshake.js';
import { isNonce, isProof, proofOf } from '../handshake/proof.js';
import type { HandshakeResult } from '../handshake/rules.js';
import { wireLimits } from '../limits.js';
import { type Connection, type ConnectionEvents, type Frame, FrameKind, frameOf } from './carrier.js';
import type { Environment } from './environment.js';
import { replyWith } from './handshakes.js';
import { IdleTimer } from './idle-timer.js';

export interface InboundEvents {
  /** Accepts or rejects the dialler's handshake. */
  check(hello: Handshake): HandshakeResult;
  /** The handshake and any authentication have succeeded. */
  onAccepted(hello: Handshake): void;
  /** Precedes the first `onMessage`. */
  onFirstMessage(): void;
  onMessage(from: Sender, message: Message): void;
  onClosed(): void;
}

/** Bytes of replies to buffer for a dialler that does not read them. */
const maxUnreadBytes = 16_384;

/** One inbound connection. All its input is untrusted. */
export class Inbound implements ConnectionEvents {
  private readonly idle: IdleTimer;
  /** Closes the connection if the next expected frame does not arrive. */
  private deadline: Timer;
  private unproved: { readonly hello: Handshake; readonly expected: Uint8Array } | undefined;
  private sender: Sender | undefined;
  private closed = false;
  /** A message is being inflated, and nothing else is read. */
  private inflating = false;
  /** The dialler has closed the connection, but unread data remains. */
  private hasEnded = false;
  private isSuperseded = false;
  private hasDelivered = false;
  private unknownTypeLogged = false;

  constructor(
    private readonly connection: Connection,
    private readonly environment: Environment,
    private readonly events: InboundEvents,
  ) {
    const { connectionTimeoutMs, idleTimeoutMs } = environment.settings;
    connection.maxPayloadBytes = wireLimits.handshakeBytes;
    const late = `no handshake within ${connectionTimeoutMs} ms`;
    this.deadline = this.after(connectionTimeoutMs, () => this.refuse(late));
    this.idle = new IdleTimer(environment.context.clock, idleTimeoutMs, () => this.close('it is idle'));
  }

  /** Closes the connection normally. */
  close(reason: string): void {
    if (!this.release()) return;
    this.connection.end();
    this.log('debug', `a connection was closed: ${reason}`);
  }

  /** Closes the connection because the remote side misbehaved, and logs it once. */
  refuse(reason: string): void {
    if (!this.release()) return;
    // Close gracefully during the handshake, so that the dialler can read the reason.
    if (this.sender === undefined) this.connection.end();
    else this.connection.destroy();
    const message = `a connection was rejected: ${reason}`;
    const source = this.sender?.id ?? this.connection.remoteAddress;
    // Throttled: a peer repeats a rejected handshake or message on every new connection.
    this.environment.throttle.log('warn', `${source} ${reason.replace(/\d+/g, '')}`, this.fields, message);
  }

  /** A newer connection replaced this one. Keeps reading as long as data arrives. */
  supersede(): void {
    this.isSuperseded = true;
    this.closeWithin(this.environment.settings.connectionTimeoutMs, 'a newer connection replaced it');
  }

  /** Asks the dialler to reconnect with the current certificates. */
  renew(): void {
    if (this.closed) return;
    this.write(FrameKind.renew);
    this.closeWithin(2 * this.environment.settings.connectionTimeoutMs, 'it was made with earlier certificates');
  }

  onFrame(frame: Frame): void {
    if (this.closed) return;
    this.idle.touch(this.environment.context.clock.now());
    if (this.isSuperseded) this.supersede();
    this.guard(() => this.read(frame));
  }

  onClosed(cause: Error | undefined): void {
    // Any other error is a network error.
    if (cause instanceof RaftError) this.refuse(cause.message);
    else if (cause === undefined && this.inflating) this.hasEnded = true;
    else this.close(cause?.message ?? 'the peer closed the connection');
  }

  private read({ kind, deflated, payload }: Frame): void {
    if (this.sender === undefined) this.onGreeting(kind, payload);
    else if (kind === FrameKind.ping) this.onPing();
    else if (kind !== FrameKind.message) this.refuse(`unexpected frame of kind ${kind} from a dialler`);
    else if (deflated) this.inflate(payload, this.sender);
    else this.deliver(payload, this.sender);
  }

  private onGreeting(kind: FrameKind, payload: Buffer): void {
    if (this.unproved !== undefined) this.onProof(kind, payload, this.unproved);
    else if (kind === FrameKind.handshake) this.onHandshake(payload);
    else this.refuse('it did not begin with a handshake');
  }

  private onHandshake(payload: Buffer): void {
    const hello = decodeHandshake(payload);
    const key = isNonce(hello.nonce) ? this.environment.secrets.sharedWith(hello) : undefined;
    const handshakeResult = (key === undefined ? this.checkWithoutKey(hello) : undefined) ?? this.events.check(hello);
    const isAsked = handshakeResult.accepted && hello.targetId === anyNode;
    const description = isAsked ? this.environment.context.describe?.() : undefined;
    const fields = { ...replyWith(handshakeResult, this.environment), ...(description && { description }) };
    const reply = encodeHandshakeReply(fields);
    this.write(FrameKind.handshakeReply, reply);
    if (!handshakeResult.accepted) {
      this.refuse(handshakeResult.refusal.message);
    } else if (key === undefined) {
      this.accept(hello);
    } else {
      this.write(FrameKind.proof, proofOf(key.secret, 'acceptor', payload, reply));
      this.unproved = { hello, expected: proofOf(key.secret, 'dialler', payload, reply) };
    }
  }

  /** The rejection of a dialler that shares no secret with this node; undefined if it needs none. */
  private checkWithoutKey(hello: Handshake): HandshakeResult | undefined {
    const { clusterSecret, allowUnauthenticated } = this.environment.settings;
    if (clusterSecret === undefined) return undefined;
    if (!isNonce(hello.nonce)) return allowUnauthenticated ? undefined : secretMissing;
    // A node of another cluster has another secret too, and that is not the cause to report.
    const handshakeResult = this.events.check(hello);
    return handshakeResult.accepted ? secretDiffers : handshakeResult;
  }

  private onProof(kind: FrameKind, payload: Buffer, { hello, expected }: NonNullable<typeof this.unproved>): void {
    if (kind === FrameKind.proof && isProof(payload, expected)) this.accept(hello);
    else this.refuse(`a peer claiming to be ${hello.nodeId} has a different cluster secret (clusterSecret)`);
  }

  private accept(hello: Handshake): void {
    if (hello.targetId === anyNode) {
      this.close('it only asked who is here');
      return;
    }
    this.deadline.cancel();
    this.sender = Object.freeze({ id: hello.nodeId, incarnation: hello.incarnation });
    this.connection.maxPayloadBytes = this.environment.settings.maxMessageBytes;
    this.connection.admit();
    this.environment.peerLimits.record(hello.nodeId, hello.limits);
    this.events.onAccepted(hello);
  }

  private onPing(): void {
    if (this.connection.unsentBytes > maxUnreadBytes) this.refuse('it does not read the replies to its pings');
    else this.write(FrameKind.pong);
  }

  /** Pauses reading during decompression, which keeps messages in order and memory bounded. */
  private inflate(payload: Buffer, sender: Sender): void {
    this.inflating = true;
    this.connection.pause();
    void decompressMessage(payload, this.environment.settings.maxMessageBytes).then(
      (inflated) => {
        this.inflating = false;
        if (this.closed) return;
        this.guard(() => this.deliver(inflated, sender));
        this.connection.resume();
        if (this.hasEnded && !this.inflating) this.close('the peer closed the connection');
      },
      (error: Error) => this.refuse(error.message),
    );
  }

  private deliver(payload: Buffer, sender: Sender): void {
    const message = decodeMessage(payload);
    if (message === undefined) {
      this.logUnknownType();
      return;
    }
    this.environment.traffic.countReceived(message.type, payload.length);
    if (!this.hasDelivered) this.events.onFirstMessage();
    this.hasDelivered = true;
    this.events.onMessage(sender, message);
  }

  /** A decoding error closes the connection. */
  private guard(work: () => void): void {
    try {
      work();
    } catch (error) {
      this.refuse((error as Error).message);
    }
  }

  private logUnknownType(): void {
    if (this.unknownTypeLogged) return;
    this.unknownTypeLogged = true;
    this.log('info', 'messages of a type that this version does not know are ignored');
  }

  private write(kind: FrameKind, payload: Uint8Array = new Uint8Array()): void {
    this.connection.write(frameOf(this.environment.carrier, kind, payload));
  }

  private closeWithin(delayMs: number, reason: string): void {
    this.deadline.cancel();
    this.deadline = this.after(delayMs, () => this.close(reason));
  }

  private after(delayMs: number, callback: () => void): Timer {
    return this.environment.context.clock.setTimer(callback, delayMs);
  }

  private release(): boolean {
    if (this.closed) return false;
    this.closed = true;
    this.deadline.cancel();
    this.idle.stop();
    this.events.onClosed();
    return true;
  }

  private log(level: 'debug' | 'info', message: string): void {
    this.environment.context.logger[level](this.fields, message);
  }

  private get fields(): Readonly<Record<string, unknown>> {
    return { peer: this.sender?.id, remote: this.connection.remote };
  }
}

const secretMissing = unauthenticated('the dialler has no cluster secret (clusterSecret)');
const secretDiffers = unauthenticated('the dialler has a different cluster secret (clusterSecret)');

function unauthenticated(message: string): HandshakeResult {
  return { accepted: false, refusal: { reason: 'authentication', message } };
}
