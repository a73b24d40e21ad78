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
  /** As stated in its handshake. */
  readonly incarnation: string;
}

/** Who this node is: stated in every handshake. */
export interface LocalIdentity {
  readonly clusterId: string;
  readonly nodeId: string;
  /** Which data the node runs with, and since when: a word that means nothing to a transport. New at every start. */
  readonly incarnation: string;
}

/** What a node gives to its transport at start. None of the callbacks throws. */
export interface TransportContext {
  readonly identity: LocalIdentity;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  /** Upper bound for a reconnect delay: a peer that comes back is found within this many milliseconds. */
  readonly maxReconnectDelayMs: number;
  /** The largest command that this node accepts, in bytes: stated to peers in every handshake. */
  readonly maxCommandBytes?: number;
  onMessage(from: Sender, message: Message): void;
  /** A connection to the peer was established after there was none. */
  onReachable(peerId: string): void;
  /** Messages to the peer were or may have been dropped; called at least once for every loss that is noticed. */
  onUnreachable(peerId: string, reason: string): void;
}

/** What a peer accepts, in bytes. A limit that it did not state is absent; the first release states no `maxCommandBytes`. */
export interface PeerLimits {
  readonly maxMessageBytes?: number;
  readonly maxCommandBytes?: number;
}

/** Messages of one type, and the bytes that they took on the wire. */
export interface Traffic {
  readonly messages: number;
  readonly bytes: number;
}

/** How it stands between this node and another one. */
export interface PeerTransportStats {
  readonly id: string;
  /** There is a connection to it. */
  readonly reachable: boolean;
  /** Connections that were made after the first one, in all lanes. */
  readonly reconnects: number;
  /** Bytes that wait to be sent. */
  readonly queuedBytes: number;
  /** `open`: connections for entries and snapshots are not tried for a while, because they failed several times in a row. */
  readonly circuit: 'closed' | 'open' | 'half-open';
}

/** What a transport has done since its start: for metrics. A type of message that was never carried is absent. */
export interface TransportStats {
  readonly sent: { readonly [T in MessageType]?: Traffic };
  readonly received: { readonly [T in MessageType]?: Traffic };
  /** The peers that something was sent to. */
  readonly peers: readonly PeerTransportStats[];
}

/**
 * Carries messages between nodes. At most once, in order within a lane, possibly never: consensus repeats what matters.
 *
 * - `send` never throws and never blocks; what cannot be sent is dropped and reported by `onUnreachable`. The queue of
 *   each peer and lane is bounded in bytes.
 * - A message is delivered only when both sides agree on protocol version, cluster id and each other's node id.
 * - A peer without a known address is answered over the address stated in its own handshake.
 * - Hostile or damaged bytes close the connection they came from, with a logged reason, and nothing else.
 */
export interface Transport {
  /**
   * The longest message that it carries, in bytes; a node is refused whose commands would not fit. Absent: any length.
   */
  readonly maxMessageBytes?: number;
  /** Listens. Rejects with `RAFT_TRANSPORT_UNAVAILABLE` when it cannot; nothing stays open then. */
  start(context: TransportContext): Promise<void>;
  /** Sends what is queued if that takes no waiting, closes every connection, and calls nothing afterwards. Idempotent. */
  stop(): Promise<void>;
  send(to: string, message: Message): void;
  /**
   * What was sent so far leaves now, and then `done` is called, at once or later: what follows may hold this thread up,
   * as a synchronous write to a disk does, and the peers can work meanwhile. Optional: without it, messages leave when
   * the transport likes.
   */
  flush?(done: () => void): void;
  /** Makes a peer known, or changes its address. */
  addPeer(peer: PeerAddress): void;
  removePeer(peerId: string): void;
  /** What peers dial. Known once started, also when port 0 was asked for. */
  address(): { readonly address: string; readonly port: number };
  /**
   * The limits that the peer stated in its latest handshake, in either direction. They are kept while the peer is away;
   * undefined when there was no handshake with it since this transport started. Absent: peers state no limits.
   */
  peerLimits?(peerId: string): PeerLimits | undefined;
  /**
   * True when `send` has copied a message by the time it returns, and a received message shares no memory with its sender.
   * The node then need not copy commands for the state machine. Absent in a transport that passes objects within a process.
   */
  readonly copiesMessages?: boolean;
  /** Figures for metrics. Absent in a transport that keeps none. */
  stats?(): TransportStats;
  /** The certificate that this node shows its peers now, as PEM text; null without TLS. Its expiry is part of the health. */
  certificate?(): string | null;
  /** The certificate authorities that this node trusts now, as PEM text; null without TLS, or with those of the system. */
  authorities?(): string | null;
}
