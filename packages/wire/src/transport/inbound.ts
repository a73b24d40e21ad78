import { type Message, RaftError, type Sender, type Timer } from '@raft/core';
import { decompressMessage } from '../compression.js';
import { decodeMessage } from '../envelope.js';
import { decodeHandshake, encodeHandshakeReply } from '../handshake/codec.js';
import type { Handshake } from '../handshake/handshake.js';
import { isNonce, isProof, proofOf } from '../handshake/proof.js';
import type { Verdict } from '../handshake/rules.js';
import { wireLimits } from '../limits.js';
import { type Connection, type ConnectionEvents, type Frame, FrameKind, frameOf } from './carrier.js';
import type { Environment } from './environment.js';
import { replyWith } from './greeting.js';
import { IdleWatch } from './idle-watch.js';

export interface InboundEvents {
  /** Decides whether the dialler may speak. */
  judge(hello: Handshake): Verdict;
  /** The dialler may speak, and has proved whatever it had to. */
  onAccepted(hello: Handshake): void;
  /** Precedes the first `onMessage`. */
  onFirstMessage(): void;
  onMessage(from: Sender, message: Message): void;
  onClosed(): void;
}

/** Answers that may wait for a dialler that does not read them. */
const maxUnreadBytes = 16_384;

/** One connection that another node, or somebody, has dialled. Nothing that it says is trusted. */
export class Inbound implements ConnectionEvents {
  private readonly idle: IdleWatch;
  /** Closes the connection when what is awaited of the other side does not come. */
  private deadline: Timer;
  private unproved: { readonly hello: Handshake; readonly expected: Uint8Array } | undefined;
  private sender: Sender | undefined;
  private closed = false;
  /** A message is being inflated, and nothing else is read. */
  private inflating = false;
  /** The dialler has closed the connection, after what is still to be read. */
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
    this.idle = new IdleWatch(environment.context.clock, idleTimeoutMs, () => this.close('it is idle'));
  }

  /** Closes the connection for a reason that is nobody's fault. */
  close(reason: string): void {
    if (!this.release()) return;
    this.connection.end();
    this.log('debug', `a connection was closed: ${reason}`);
  }

  /** Closes the connection because of what the other side does, and says so once. */
  refuse(reason: string): void {
    if (!this.release()) return;
    // Whoever is refused at the handshake is to read why.
    if (this.sender === undefined) this.connection.end();
    else this.connection.destroy();
    const message = `a connection was refused: ${reason}`;
    const peer = this.sender?.id;
    // A peer sends a message that is rejected again and again, each time on a new connection.
    if (peer === undefined) this.log('warn', message);
    else this.environment.throttle.log('warn', `${peer} ${reason.replace(/\d+/g, '')}`, this.fields, message);
  }

  /** A newer connection has taken its place. What was sent on this one is still read, for as long as something comes. */
  supersede(): void {
    this.isSuperseded = true;
    this.closeWithin(this.environment.settings.connectionTimeoutMs, 'a newer one took its place');
  }

  /** Has the dialler make another connection, with the certificates that are valid now. */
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
    // Other errors are those of the network.
    if (cause instanceof RaftError) this.refuse(cause.message);
    else if (cause === undefined && this.inflating) this.hasEnded = true;
    else this.close(cause?.message ?? 'it was closed there');
  }

  private read({ kind, deflated, payload }: Frame): void {
    if (this.sender === undefined) this.onGreeting(kind, payload);
    else if (kind === FrameKind.ping) this.onPing();
    else if (kind !== FrameKind.message) this.refuse(`a dialler sends no frame of kind ${kind}`);
    else if (deflated) this.inflate(payload, this.sender);
    else this.deliver(payload, this.sender);
  }

  private onGreeting(kind: FrameKind, payload: Buffer): void {
    if (this.unproved !== undefined) this.onProof(kind, payload, this.unproved);
    else if (kind === FrameKind.handshake) this.onHandshake(payload);
    else this.refuse('it did not begin with a handshake');
  }

  private onHandshake(payload: Buffer): void {
    const { clusterSecret } = this.environment.settings;
    const hello = decodeHandshake(payload);
    const verdict = clusterSecret === undefined || isNonce(hello.nonce) ? this.events.judge(hello) : secretMissing;
    const reply = encodeHandshakeReply(replyWith(verdict, this.environment));
    this.write(FrameKind.handshakeReply, reply);
    if (!verdict.accepted) {
      this.refuse(verdict.refusal.message);
    } else if (clusterSecret === undefined) {
      this.accept(hello);
    } else {
      this.write(FrameKind.proof, proofOf(clusterSecret, 'acceptor', payload, reply));
      this.unproved = { hello, expected: proofOf(clusterSecret, 'dialler', payload, reply) };
    }
  }

  private onProof(kind: FrameKind, payload: Buffer, { hello, expected }: NonNullable<typeof this.unproved>): void {
    if (kind === FrameKind.proof && isProof(payload, expected)) this.accept(hello);
    else this.refuse(`whoever claims to be ${hello.nodeId} knows another cluster secret (clusterSecret)`);
  }

  private accept(hello: Handshake): void {
    this.deadline.cancel();
    this.sender = Object.freeze({ id: hello.nodeId, incarnation: hello.incarnation });
    this.connection.maxPayloadBytes = this.environment.settings.maxMessageBytes;
    this.connection.admit();
    this.environment.peerLimits.record(hello.nodeId, hello.limits);
    this.events.onAccepted(hello);
  }

  private onPing(): void {
    if (this.connection.unsentBytes > maxUnreadBytes) this.refuse('it does not read what it asks for');
    else this.write(FrameKind.pong);
  }

  /** Nothing else is read from the connection until the bytes are there: messages stay in order, memory in bounds. */
  private inflate(payload: Buffer, sender: Sender): void {
    this.inflating = true;
    this.connection.pause();
    void decompressMessage(payload, this.environment.settings.maxMessageBytes).then(
      (inflated) => {
        this.inflating = false;
        if (this.closed) return;
        this.guard(() => this.deliver(inflated, sender));
        this.connection.resume();
        if (this.hasEnded && !this.inflating) this.close('it was closed there');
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

  /** Whatever does not decode ends the connection. */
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

  private log(level: 'debug' | 'info' | 'warn', message: string): void {
    this.environment.context.logger[level](this.fields, message);
  }

  private get fields(): Readonly<Record<string, unknown>> {
    return { peer: this.sender?.id, remote: this.connection.remote };
  }
}

const secretMissing: Verdict = {
  accepted: false,
  refusal: { reason: 'authentication', message: 'the dialler knows no cluster secret (clusterSecret)' },
};
