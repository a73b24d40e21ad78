import type { Lane, Message, PeerAddress, Sender } from '@raft/core';
import type { Handshake } from '../handshake/handshake.js';
import { checkHandshake, type Verdict } from '../handshake/rules.js';
import type { Connection, ConnectionEvents } from './carrier.js';
import type { Environment } from './environment.js';
import type { Purpose } from './greeting.js';
import { Inbound } from './inbound.js';

export interface AcceptorEvents {
  onMessage(from: Sender, message: Message): void;
  /** A peer's handshake was accepted; `address` is where it states that it can be dialled. */
  onPeer(session: string, address: PeerAddress): void;
  /** The peer has made a connection in place of one that is still open here: it found that one dead, or renews it. */
  onReplaced(peerId: string): void;
  /** The last connection from the peer was closed. */
  onGone(peerId: string): void;
}

/** A connection whose handshake was accepted. */
interface Accepted extends Purpose {
  readonly connection: Inbound;
  readonly session: string;
  /** Where its node states that it can be dialled. */
  readonly address: PeerAddress;
  /** The connection that it took the place of, which may have something left to read. */
  readonly predecessor: Inbound | undefined;
}

/** The inbound connections: who may speak, how many of them there are, and which one of a peer counts. */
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
      judge: (hello) => this.judge(connection, hello),
      onAccepted: (hello) => this.admit(inbound, connection, hello),
      // The dialler has given the predecessor up, and what is left on that one would be out of order.
      onFirstMessage: () => this.accepted.get(inbound)?.predecessor?.close('a newer one took its place'),
      onMessage: this.events.onMessage,
      onClosed: () => this.forget(inbound),
    });
    this.connections.add(inbound);
    if (this.closed) inbound.close('this node stops');
    return inbound;
  }

  /** Where a connected peer states that it can be dialled. */
  statedAddress(peerId: string): PeerAddress | undefined {
    const connections = [...(this.peers.get(peerId)?.values() ?? [])];
    return (connections.find(({ lane }) => lane === 'control') ?? connections[0])?.address;
  }

  /** Has the peers make new connections in `lane`. */
  renew(lane: Lane): void {
    for (const entry of this.accepted.values()) if (entry.lane === lane) entry.connection.renew();
  }

  close(): void {
    this.closed = true;
    for (const connection of this.connections) connection.close('this node stops');
  }

  private judge(connection: Connection, hello: Handshake): Verdict {
    const { context, settings } = this.environment;
    const { nodeId } = context.identity;
    const verdict = checkHandshake(hello, context.identity);
    if (!verdict.accepted) return verdict;
    if (!connection.vouchesFor(hello.nodeId)) {
      const message = `its certificate is not the one of a node named ${hello.nodeId}`;
      return { accepted: false, refusal: { reason: 'authentication', message } };
    }
    const others = this.accepted.size - (this.current(hello) === undefined ? 0 : 1);
    if (others >= settings.maxConnections) {
      const message = `${nodeId} has ${settings.maxConnections} connections already (maxConnections)`;
      return { accepted: false, refusal: { reason: 'limit', message } };
    }
    return verdict;
  }

  /** The newest connection of a peer for a purpose is the one that it uses. */
  private admit(inbound: Inbound, connection: Connection, hello: Handshake): void {
    const { nodeId, lane, channel, address, port, session } = hello;
    const previous = this.current(hello);
    const stated = { id: nodeId, address: address === '' ? connection.remoteAddress : address, port };
    const predecessor = previous?.connection;
    const accepted: Accepted = { connection: inbound, lane, channel, session, address: stated, predecessor };
    const connections = this.peers.get(nodeId) ?? new Map<string, Accepted>();
    this.peers.set(nodeId, connections.set(keyOf(hello), accepted));
    this.accepted.set(inbound, accepted);
    if (previous !== undefined) this.supersede(previous, session);
    this.events.onPeer(session, stated);
    if (previous !== undefined) this.events.onReplaced(nodeId);
  }

  private supersede({ connection, predecessor, session }: Accepted, newSession: string): void {
    this.accepted.delete(connection);
    predecessor?.close('it was replaced twice');
    if (session === newSession) connection.supersede();
    else connection.close('its process was replaced');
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
