import type { Lane } from '@raft/base/helpers';
import type { Message, PeerAddress, Sender } from '@raft/core';
import { anyNode, type Handshake } from '../handshake/handshake.js';
import { checkHandshake, type HandshakeResult } from '../handshake/rules.js';
import type { Connection, ConnectionEvents } from './carrier.js';
import type { Environment } from './environment.js';
import type { Purpose } from './handshakes.js';
import { Inbound } from './inbound.js';

export interface AcceptorEvents {
  onMessage(from: Sender, message: Message): void;
  /** A peer's handshake was accepted. `address` is its advertised address. */
  onPeer(session: string, address: PeerAddress): void;
  /** The peer replaced a connection that is still open here, because it found it dead or is renewing it. */
  onReplaced(peerId: string): void;
  /** Whether this node is connected to another process with the dialler's id. */
  hasNamesake(hello: Handshake): boolean;
  /** The last connection from the peer was closed. */
  onGone(peerId: string): void;
}

/** A connection whose handshake was accepted. */
interface Accepted extends Purpose {
  readonly connection: Inbound;
  readonly session: string;
  /** The peer's advertised address. */
  readonly address: PeerAddress;
  /** The connection that this one replaced, which may still have unread data. */
  readonly predecessor: Inbound | undefined;
}

/** Manages inbound connections: authentication, the connection limit, and each peer's current connection. */
export class Acceptor {
  private readonly connections = new Set<Inbound>();
  private readonly accepted = new Map<Inbound, Accepted>();
  /** By node, then by lane and channel. */
  private readonly peers = new Map<string, Map<string, Accepted>>();
  private closed = false;

  constructor(
    private readonly environment: Environment,
    private readonly events: AcceptorEvents,
  ) {}

  /** Handles one connection that was made to this node. */
  accept(connection: Connection): ConnectionEvents {
    const inbound: Inbound = new Inbound(connection, this.environment, {
      check: (hello) => this.check(connection, hello),
      onAccepted: (hello) => this.admit(inbound, connection, hello),
      // The dialler has abandoned the predecessor, so its remaining messages would arrive out of order.
      onFirstMessage: () => this.accepted.get(inbound)?.predecessor?.close('a newer connection replaced it'),
      onMessage: this.events.onMessage,
      onClosed: () => this.forget(inbound),
    });
    this.connections.add(inbound);
    if (this.closed) inbound.close('this node is stopping');
    return inbound;
  }

  /** The advertised address of a connected peer. */
  advertisedAddress(peerId: string): PeerAddress | undefined {
    const connections = [...(this.peers.get(peerId)?.values() ?? [])];
    return (connections.find(({ lane }) => lane === 'control') ?? connections[0])?.address;
  }

  /** Asks the peers to renew their connections in `lane`. */
  renew(lane: Lane): void {
    for (const entry of this.accepted.values()) if (entry.lane === lane) entry.connection.renew();
  }

  close(): void {
    this.closed = true;
    for (const connection of this.connections) connection.close('this node is stopping');
  }

  private check(connection: Connection, hello: Handshake): HandshakeResult {
    const { context, settings } = this.environment;
    const { nodeId } = context.identity;
    const handshakeResult = checkHandshake(hello, context.identity);
    if (!handshakeResult.accepted) return handshakeResult;
    if (!connection.vouchesFor(hello.nodeId)) {
      const message = `its certificate is not valid for node ${hello.nodeId}`;
      return { accepted: false, refusal: { reason: 'authentication', message } };
    }
    // Otherwise it would go on to dial this node, and each time displace the connections of that member.
    if (hello.targetId === anyNode && this.events.hasNamesake(hello)) {
      const message = `a running node has the id '${hello.nodeId}' already: give this one another id`;
      return { accepted: false, refusal: { reason: 'identity', message } };
    }
    const others = this.accepted.size - (this.current(hello) === undefined ? 0 : 1);
    if (others >= settings.maxConnections) {
      const message = `${nodeId} has ${settings.maxConnections} connections already (maxConnections)`;
      return { accepted: false, refusal: { reason: 'limit', message } };
    }
    return handshakeResult;
  }

  /** A peer's newest connection for a purpose replaces the older one. */
  private admit(inbound: Inbound, connection: Connection, hello: Handshake): void {
    const { nodeId, lane, channel, address, port, session } = hello;
    const previous = this.current(hello);
    const advertised = { id: nodeId, address: address === '' ? connection.remoteAddress : address, port };
    const predecessor = previous?.connection;
    const accepted: Accepted = { connection: inbound, lane, channel, session, address: advertised, predecessor };
    const connections = this.peers.get(nodeId) ?? new Map<string, Accepted>();
    this.peers.set(nodeId, connections.set(keyOf(hello), accepted));
    this.accepted.set(inbound, accepted);
    if (previous !== undefined) this.supersede(previous, session);
    this.events.onPeer(session, advertised);
    if (previous !== undefined) this.events.onReplaced(nodeId);
  }

  private supersede({ connection, predecessor, session }: Accepted, newSession: string): void {
    this.accepted.delete(connection);
    predecessor?.close('it was replaced twice');
    if (session === newSession) connection.supersede();
    else connection.close('the peer restarted');
  }

  private current(hello: Handshake): Accepted | undefined {
    return this.peers.get(hello.nodeId)?.get(keyOf(hello));
  }

  private forget(inbound: Inbound): void {
    this.connections.delete(inbound);
    const accepted = this.accepted.get(inbound);
    if (accepted === undefined) return;
    this.accepted.delete(inbound);
    const { id } = accepted.address;
    const connections = this.peers.get(id);
    connections?.delete(keyOf(accepted));
    if (connections === undefined || connections.size > 0) return;
    this.peers.delete(id);
    if (!this.closed) this.events.onGone(id);
  }
}

function keyOf({ lane, channel }: Purpose): string {
  return `${lane}/${channel}`;
}
