import { Names } from '@raft/base/helpers';
import {
  type Message,
  type PeerAddress,
  type PeerLimits,
  RaftError,
  type Transport,
  type TransportContext,
  type TransportStats,
} from '@raft/core';
import { type CircuitLimits, type CircuitStatus, Circuits } from '@raft/resilience';
import { messageEncoder } from '../encoder.js';
import { Acceptor } from './acceptor.js';
import { isWildcard, loopbackFor } from './address.js';
import { type Carrier, type Connection, FrameKind } from './carrier.js';
import { reportCertificateProblems, requireUsages } from './certificate-check.js';
import { Compressor } from './compressor.js';
import { Departures } from './departures.js';
import type { Environment } from './environment.js';
import { identify } from './identify.js';
import { keysOf } from './keys.js';
import { LogThrottle } from './log-throttle.js';
import type { TransportSettings } from './options.js';
import { Peer } from './peer.js';
import { PeerLimitsTable } from './peer-limits.js';
import { requireEncryption } from './protection.js';
import { Rotation } from './rotation.js';
import { Secrets } from './secrets.js';
import { currentCredentials } from './tls.js';
import { TrafficCounter } from './traffic.js';

/** State that exists between start and stop. */
interface Running {
  readonly environment: Environment;
  readonly acceptor: Acceptor;
  readonly rotation: Rotation;
}

/** A transport with options that can be changed while it runs. */
export interface AdjustableTransport extends Transport {
  changeCircuitBreaker(limits: CircuitLimits): void;
}

/** The carrier-independent part of a network transport: one connection per peer and lane, dialled by the sender. */
export class MessageTransport implements AdjustableTransport {
  readonly copiesMessages: boolean = true;
  /** Peers with a configured address. */
  private readonly configured = new Map<string, PeerAddress>();
  /** Peers that something was sent to. */
  private readonly peers = new Map<string, Peer>();
  private readonly departures = new Departures();
  private readonly traffic = new TrafficCounter();
  private readonly limits = new PeerLimitsTable((peerId) => this.configured.has(peerId));
  private readonly circuits: Circuits;
  /** Peers whose circuit is open. Logged once, however often a probe fails. */
  private readonly openCircuits = new Set<string>();
  /** Ends each pending call of `identify`. */
  private readonly identifying = new Set<() => void>();
  private running: Running | undefined;
  private starting: Promise<unknown> | undefined;
  private stopping: Promise<void> | undefined;
  private boundPort: number | undefined;

  constructor(
    // `@raft/config` reads this member by its name, to see which keys a transport that is given in code agrees with.
    private readonly settings: TransportSettings,
    private readonly makeCarrier: (context: TransportContext) => Carrier,
  ) {
    const onChange = (status: CircuitStatus): void => this.onCircuit(status);
    this.circuits = new Circuits({ ...usable(settings.circuitBreaker), onChange });
  }

  get maxMessageBytes(): number {
    return this.settings.maxMessageBytes;
  }

  async start(context: TransportContext): Promise<void> {
    if (this.stopping !== undefined) {
      throw new RaftError('RAFT_STOPPED', 'this transport was stopped; create a new one');
    }
    if (this.starting !== undefined) throw new RaftError('RAFT_ALREADY_STARTED', 'this transport was started already');
    const environment = this.environmentFor(context);
    requireEncryption(environment.carrier, this.settings);
    const acceptor = this.acceptorFor(environment);
    try {
      const listening = environment.carrier.listen((connection) => acceptor.accept(connection));
      this.starting = listening;
      this.boundPort = await listening;
    } catch (error) {
      this.starting = undefined;
      throw error;
    }
    if (this.stopping !== undefined) {
      acceptor.close();
      await environment.carrier.close();
      throw new RaftError('RAFT_STOPPED', 'this transport was stopped while it was starting');
    }
    this.running = { environment, acceptor, rotation: this.rotationFor(context, acceptor) };
    this.protectCertificate();
    const { host: address } = this.settings;
    context.logger.info({ address, port: this.boundPort }, 'listening for peers');
    reportCertificateProblems(this.settings.tls, context);
    if (this.settings.tls?.skipVerify === true) {
      context.logger.warn({}, 'skipVerify is on: any client can impersonate a node of this cluster');
    }
  }

  stop(): Promise<void> {
    this.stopping ??= this.close();
    return this.stopping;
  }

  send(to: string, message: Message): void {
    if (this.running === undefined) return;
    const peer = this.peerFor(to, this.running);
    if (peer === undefined) this.reportUnknown(to);
    else this.sendTo(peer, to, message, this.running.environment);
  }

  flush(done: () => void): void {
    const busy: Connection[] = [];
    for (const peer of this.peers.values()) peer.flush(busy);
    this.departures.wait(busy, done);
  }

  addPeer(peer: PeerAddress): void {
    this.configured.set(peer.id, peer);
    this.peers.get(peer.id)?.redirect(peer);
    this.protectCertificate();
  }

  removePeer(peerId: string): void {
    this.configured.delete(peerId);
    this.drop(peerId);
  }

  address(): { readonly address: string; readonly port: number } {
    if (this.boundPort === undefined) {
      throw new RaftError('RAFT_NOT_STARTED', 'a transport has no address before it is started');
    }
    const { host, advertiseAddress, advertisePort } = this.settings;
    return { address: advertiseAddress ?? loopbackFor(host), port: advertisePort ?? this.boundPort };
  }

  async identify(place: { readonly address: string; readonly port: number }): ReturnType<typeof identify> {
    if (this.running === undefined) throw new RaftError('RAFT_NOT_STARTED', 'this transport is not running');
    return identify(place, this.running.environment, this.identifying);
  }

  peerLimits(peerId: string): PeerLimits | undefined {
    return this.limits.get(peerId);
  }

  /** Changes the limits of the per-peer circuit breakers. */
  changeCircuitBreaker(limits: CircuitLimits): void {
    this.circuits.change(usable(limits));
  }

  certificate(): string | null {
    const { tls } = this.settings;
    return tls === undefined ? null : currentCredentials(tls).cert;
  }

  authorities(): string | null {
    const { tls } = this.settings;
    return tls === undefined ? null : (currentCredentials(tls).ca ?? null);
  }

  isCertificateRevoked(): boolean {
    const credentials = this.settings.tls?.credentials;
    return credentials !== undefined && 'isRevoked' in credentials && credentials.isRevoked === true;
  }

  certificateProblem(): string | null {
    const credentials = this.settings.tls?.credentials;
    return credentials !== undefined && 'current' in credentials ? (credentials.problem?.message ?? null) : null;
  }

  /** @internal */
  get queuedBytes(): number {
    let bytes = 0;
    for (const peer of this.peers.values()) bytes += peer.queuedBytes;
    return bytes;
  }

  stats(): TransportStats {
    const { sent, received } = this.traffic;
    return { sent, received, peers: [...this.peers.values()].map(({ stats }) => stats) };
  }

  /** A node without peers works with any certificate. Before the start, the TLS options have not been checked. */
  private protectCertificate(): void {
    const hasPeer = this.configured.size > 0 || this.peers.size > 0;
    if (hasPeer && this.running !== undefined) requireUsages(this.settings.tls);
  }

  private onCircuit({ target: peer, state, reason }: CircuitStatus): void {
    const logger = this.running?.environment.context.logger;
    if (state === 'closed' && this.openCircuits.delete(peer)) {
      logger?.info({ peer }, 'circuit closed: sending entries and snapshots again');
    }
    if (state !== 'open' || this.openCircuits.has(peer)) return;
    this.openCircuits.add(peer);
    logger?.warn({ peer, reason }, 'circuit open after repeated connection failures: entries and snapshots are paused');
  }

  private sendTo(peer: Peer, to: string, message: Message, { throttle }: Environment): void {
    try {
      peer.send(message);
    } catch (error) {
      const fields = { peer: to, type: message.type, err: error };
      throttle.log('error', `encode ${to} ${message.type}`, fields, 'a message could not be encoded and was dropped');
      peer.lose((error as Error).message);
    }
  }

  private async close(): Promise<void> {
    const { running, starting } = this;
    this.running = undefined;
    if (running === undefined) {
      // A pending start sees the stop and closes what it has opened.
      await starting?.catch(() => undefined);
      return;
    }
    for (const id of [...this.peers.keys()]) this.drop(id);
    for (const abort of this.identifying) abort();
    running.environment.names.close();
    running.rotation.stop();
    running.acceptor.close();
    await running.environment.carrier.close();
  }

  private environmentFor(context: TransportContext): Environment {
    const { settings, circuits, traffic } = this;
    const { advertiseAddress, advertisePort, host } = settings;
    const address = advertiseAddress ?? (isWildcard(host) ? '' : host);
    const carrier = this.makeCarrier(context);
    const seal = (frame: Buffer) => carrier.seal(frame, FrameKind.message);
    return {
      context,
      settings,
      carrier,
      names: new Names({ clock: context.clock, retryMs: 0.75 * context.maxReconnectDelayMs }),
      circuits,
      traffic,
      peerLimits: this.limits,
      secrets: new Secrets(keysOf(settings)),
      throttle: new LogThrottle(context.clock, context.logger),
      compressor: new Compressor(carrier, settings.compression),
      session: `${context.clock.wallNow().toString(36)}-${context.random().toString(36).slice(2)}`,
      encode: messageEncoder({ headroom: carrier.headerBytes, seal }),
      advertised: () => ({ address, port: advertisePort ?? this.boundPort ?? 0 }),
    };
  }

  private rotationFor(context: TransportContext, acceptor: Acceptor): Rotation {
    return new Rotation(this.settings, context, (lane) => {
      for (const peer of this.peers.values()) peer.renew(lane);
      acceptor.renew(lane);
    });
  }

  private acceptorFor(environment: Environment): Acceptor {
    const { context } = environment;
    return new Acceptor(environment, {
      onMessage: (from, message) => context.onMessage(from, message),
      onPeer: (session, address) => {
        const peer = this.peers.get(address.id);
        if (!this.configured.has(address.id)) peer?.redirect(address);
        peer?.expect(session);
      },
      onReplaced: (peerId) => this.peers.get(peerId)?.probe(),
      hasNamesake: ({ nodeId, session }) => (this.peers.get(nodeId)?.connectedSession ?? session) !== session,
      onGone: (peerId) => {
        if (this.configured.has(peerId)) this.peers.get(peerId)?.checkIfDown();
        else if (this.drop(peerId)) context.onUnreachable(peerId, 'it disconnected and has no configured address');
      },
    });
  }

  /** Undefined if the peer's address is unknown. */
  private peerFor(id: string, { environment, acceptor }: Running): Peer | undefined {
    const existing = this.peers.get(id);
    if (existing !== undefined) return existing;
    const address = this.configured.get(id) ?? acceptor.advertisedAddress(id);
    if (address === undefined) return undefined;
    const peer = new Peer(address, environment, () => acceptor.advertisedAddress(id) !== undefined);
    this.peers.set(id, peer);
    this.protectCertificate();
    return peer;
  }

  /** False when nothing was ever sent to the peer. */
  private drop(peerId: string): boolean {
    this.peers.get(peerId)?.close();
    this.circuits.forget(peerId);
    this.openCircuits.delete(peerId);
    return this.peers.delete(peerId);
  }

  /** Asynchronous, like every loss report: the sender is not re-entrant. */
  private reportUnknown(peerId: string): void {
    process.nextTick(() => this.running?.environment.context.onUnreachable(peerId, 'its address is unknown'));
  }
}

/** A circuit is first used in the node's main loop, where an error would stop the node. One without peers never uses it. */
function usable(limits: CircuitLimits | undefined): CircuitLimits {
  try {
    new Circuits(limits ?? {}).to('');
    return limits ?? {};
  } catch (error) {
    process.emitWarning(`${RaftError.from(error).message}. These limits are ignored`, 'RaftOptionWarning');
    return {};
  }
}
