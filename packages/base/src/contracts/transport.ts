import type { Clock, Random } from './clock.js';
import type { Logger } from './logger.js';
import type { Message, MessageType } from './messages.js';

/** Where a node can be dialled. */
export interface PeerAddress {
  readonly id: string;
  /** Host name or IP address. */
  readonly address: string;
  readonly port: number;
}

/** The node at the other end of a connection, as its handshake proved or stated it. */
export interface Sender {
  readonly id: string;
  /**
   * The opaque id of the sender's storage and current run, as stated in its handshake. See `LocalIdentity.incarnation`.
   * It is that of the run that sent the message, so it must not be remembered by node id.
   */
  readonly incarnation: string;
}

/** This node's identity, sent in every handshake. */
export interface LocalIdentity {
  readonly clusterId: string;
  readonly nodeId: string;
  /** Identifies the node's storage and its current boot. Opaque to the transport; new at every start. */
  readonly incarnation: string;
}

/** What a node tells one that asks who is at its address. */
export interface NodeDescription {
  /** Where the members dial it. The asker may have come through a load balancer, or by a name that several nodes share. */
  readonly address: string;
  readonly port: number;
  /** The UUID of its cluster; empty if it has none. */
  readonly origin: string;
  /** Empty if it has none. */
  readonly zone: string;
}

/** What a node passes to its transport at start. The callbacks never throw. */
export interface TransportContext {
  readonly identity: LocalIdentity;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  /** Upper bound for a reconnect delay: a peer that comes back is found within this many milliseconds. */
  readonly maxReconnectDelayMs: number;
  /** The largest command that this node accepts, in bytes: stated to peers in every handshake. */
  readonly maxCommandBytes?: number;
  /** For the answer to another node's `identify`. */
  describe?(): NodeDescription;
  onMessage(from: Sender, message: Message): void;
  /** A connection to the peer was established after there was none. */
  onReachable(peerId: string): void;
  /**
   * Messages to the peer were or may have been dropped; called at least once for every loss that is noticed. `reason`
   * is for people, and `cause` for the node. The calls continue while messages are dropped, because they make the node try
   * the peer's other addresses.
   */
  onUnreachable(peerId: string, reason: string, cause?: LossCause): void;
  /**
   * A hint that the peer's process has ended: its connections have closed, and a new one was refused. It speeds up the
   * failover. A transport need not call it, and a false hint costs at most an election.
   */
  onPeerDown?(peerId: string): void;
}

/** What a peer accepts, in bytes. A limit that it did not state is absent. */
export interface PeerLimits {
  readonly maxMessageBytes?: number;
  readonly maxCommandBytes?: number;
}

/** Messages of one type, and the bytes that they took on the wire. */
export interface Traffic {
  readonly messages: number;
  readonly bytes: number;
}

/** Why a peer cannot be reached at its address although it may be running, such as a name that does not resolve. */
export interface AddressProblem {
  readonly message: string;
  readonly nextStep: string;
}

/** The state of the connections to one peer. */
export interface PeerTransportStats {
  readonly id: string;
  /** Whether there is a connection to the peer. */
  readonly reachable: boolean;
  /** Connections that were made after the first one, in all lanes. */
  readonly reconnects: number;
  /** Bytes queued for sending. */
  readonly queuedBytes: number;
  /**
   * The state of the circuit breaker. It is `open` after several consecutive failures: the connections for log entries
   * and snapshots are then not dialled for a while.
   */
  readonly circuit: 'closed' | 'open' | 'half-open';
  /** Present while a connection is missing for such a reason. `why()` and the health checks report it. */
  readonly addressProblem?: AddressProblem;
}

/** Transport metrics since the start. Message types that were never carried are absent. */
export interface TransportStats {
  readonly sent: { readonly [T in MessageType]?: Traffic };
  readonly received: { readonly [T in MessageType]?: Traffic };
  /** The peers that something was sent to. */
  readonly peers: readonly PeerTransportStats[];
}

/** Who has answered at a peer's address, and was not the peer. */
export interface LossCause {
  /**
   * The id of that node, from which discovery learns ids. Without a `cause`, the node looks for
   * `: ID is at this address` in the reason.
   */
  readonly otherNodeId?: string;
  /** That node has another cluster id. */
  readonly isOtherCluster?: boolean;
}

/**
 * Carries messages between nodes: at most once, and in order within a lane. Messages may be lost; consensus retries.
 *
 * - A message that may have arrived is never delivered again, not after a lost connection and not after a restart: a
 *   forwarded write would be applied twice. Equal messages from two calls of `send` are two messages.
 * - A message reaches only its addressee, with every field as it was sent. That includes optional fields, `null`, empty
 *   values and all safe integers. Bytes arrive as a `Uint8Array` and blocks as an `EntryBlock`, and never change later.
 * - `send` never throws, blocks or calls back. A message that cannot be sent is dropped and reported by `onUnreachable`.
 *   The queue of each peer and lane is bounded in bytes, and a peer that does not read delays no other.
 * - A peer is dialled for as long as there are messages for it. A connection that has silently died is replaced.
 * - A message is delivered only when both sides agree on protocol version, cluster id and each other's node id.
 * - Responses to a peer without a known address go to the address in its latest handshake.
 * - Hostile or corrupt input closes only the connection it came from, and the reason is logged. A connection that
 *   does not complete its handshake in time is closed too.
 *
 * `@raft/testing/transport` checks these rules.
 */
export interface Transport {
  /** Maximum message size in bytes. A node whose commands would not fit rejects its options. Absent: no limit. */
  readonly maxMessageBytes?: number;
  /** Listens. Rejects with `RAFT_TRANSPORT_UNAVAILABLE` when it cannot; nothing stays open then. */
  start(context: TransportContext): Promise<void>;
  /** Sends queued messages if it can without waiting, and closes every connection. No callback follows. Idempotent. */
  stop(): Promise<void>;
  send(to: string, message: Message): void;
  /**
   * Sends queued messages now, then calls `done`, synchronously or later. The node calls it before work that may block
   * the thread, such as a synchronous disk write, so that peers can work meanwhile. Absent: the transport decides when
   * to send.
   *
   * The node's writes wait for `done`. It is called exactly once, also if nothing is queued, and never waits for a peer.
   */
  flush?(done: () => void): void;
  /** Makes a peer known, or changes its address. Also called before `start`, and again with the same address. */
  addPeer(peer: PeerAddress): void;
  /** Forgets the address that `addPeer` gave. The peer may be added again. */
  removePeer(peerId: string): void;
  /** The address that peers dial. Available after `start`, also if port 0 was requested. */
  address(): { readonly address: string; readonly port: number };
  /**
   * Resolves with the id of the node that listens at an address, which may be this node's own id. It rejects, with a
   * message for the operator, if no node of this cluster answers there in time. Absent: the option `join` is an error.
   * The codes `RAFT_CONNECTION_FAILED` and `RAFT_CONNECTION_TIMEOUT` mean that nobody may be there, unlike a rejection.
   *
   * If both nodes have `describe`, it should add the other's description, which `join` needs behind a load balancer. If a
   * name has several addresses, each call should try a random one first.
   */
  identify?(place: {
    readonly address: string;
    readonly port: number;
  }): Promise<string | (NodeDescription & { readonly id: string })>;
  /**
   * True if no other process can reach this transport. Otherwise a node that starts a cluster alone first waits for the
   * dials of members that may still run.
   */
  readonly isInProcess?: boolean;
  /**
   * The limits that the peer stated in its latest handshake, in either direction. They are kept while the peer is
   * disconnected; undefined if there was no handshake since this transport started. Absent: peers state no limits.
   */
  peerLimits?(peerId: string): PeerLimits | undefined;
  /**
   * True when `send` has copied a message by the time it returns, and a received message shares no memory with its sender.
   * The node then need not copy commands for the state machine. Absent in a transport that passes objects within a process.
   */
  readonly copiesMessages?: boolean;
  /** Metrics. Absent if the transport collects none. */
  stats?(): TransportStats;
  /** The sum of the peers' `queuedBytes`, for a node that reads it several times a second. */
  readonly queuedBytes?: number;
  /**
   * The certificate that this node presents to peers, as PEM text; null without TLS. A health check reports its expiry.
   */
  certificate?(): string | null;
  /** The certificate authorities that this node trusts now, as PEM text; null without TLS, or with those of the system. */
  authorities?(): string | null;
  /** Why a replacement of the certificate is rejected; null if none is. A health check reports it. */
  certificateProblem?(): string | null;
  /** Whether the certificate that this node presents is revoked. A health check reports it. */
  isCertificateRevoked?(): boolean;
}
