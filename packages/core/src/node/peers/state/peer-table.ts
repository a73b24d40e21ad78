import type { PeerAddress, Transport } from '@raft/base';
import type { NodeContext } from '../../context/context.js';
import type { Introduction, PeerReport, Place } from '../../loop/peer-payloads.js';
import type { PeerRpc } from '../../loop/peer-rpc.js';
import type { DiscoveredPeers } from './discovered-peers.js';
import type { KnownBoots } from './known-boots.js';
import { Link, noLink } from './link.js';
import { Peer } from './peer.js';

/** The node around the table. The functions are the only calls into higher layers. */
export interface PeersParts extends NodeContext {
  readonly peerRpc: PeerRpc;
  readonly knownBoots: KnownBoots;
  /** The transport itself, which holds nothing back. */
  readonly underlyingTransport: Pick<Transport, 'send'>;
  /** The nodes that this one must dial to get into its cluster, besides the members, `peers` and the registry. */
  contacts(): readonly PeerAddress[];
  /** The addresses of `join` at which the node has last been found. */
  joinPlaces(id: string): readonly Place[];
  /** It throws until the transport has started. */
  ownAddress(): Place;
  heldStart(): PeerReport['held'];
  introduction(): Introduction;
  /** A member has answered a probe after `tookMs`, and only now gets other messages. */
  onAnswer(id: string, tookMs: number): void;
  onReport(id: string, report: PeerReport): void;
  onIntroduced(id: string, introduction: Introduction): void;
  /** Like the transport's `onUnreachable`, for messages that were held back. */
  onLost(id: string, reason: string): void;
  /** The registry reports a new address for this node. */
  onMoved(): void;
}

/** The state that the rules and handlers read and change. */
export class PeerTable {
  /** The peers that have an address: the members, and then the configured and discovered ones. Probes leave in this order. */
  dialled: readonly Peer[] = [];
  readonly startedAt: number;
  hasLoggedSuperseded = false;
  readonly #peers = new Map<string, Peer>();

  constructor(
    readonly node: PeersParts,
    readonly registry: DiscoveredPeers | null,
  ) {
    this.startedAt = node.clock.now();
  }

  /** Any id has a record, but only until `forgetStrangers`. So keep the id, not the record, across a wait. */
  of(id: string): Peer {
    return this.#peers.getOrInsertComputed(id, newPeer);
  }

  /** The peer's link, for reading. */
  linkOf(id: string): Readonly<Link> {
    return this.#peers.get(id)?.link ?? noLink;
  }

  /** The peer's link, for changing. That of a non-member lasts until the next poll. */
  openLink(id: string): Link {
    const peer = this.of(id);
    peer.link ??= new Link(this.node.clock.now());
    return peer.link;
  }

  get all(): MapIterator<Peer> {
    return this.#peers.values();
  }

  /** The other members. */
  get members(): Peer[] {
    return this.node.replica.others().map((id) => this.of(id));
  }

  get callers(): Peer[] {
    return this.node.replica.hasCluster ? [] : this.all.filter(({ isCaller }) => isCaller).toArray();
  }

  get probed(): Peer[] {
    return [...this.dialled, ...this.callers];
  }

  forgetStrangers(): void {
    const probed = new Set(this.probed);
    // A new member has its link before it is dialled.
    for (const peer of this.all) if (!probed.has(peer) && peer.link === null) this.#peers.delete(peer.id);
  }
}

function newPeer(id: string): Peer {
  return new Peer(id);
}
