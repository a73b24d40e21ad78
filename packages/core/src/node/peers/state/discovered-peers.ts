import { setMaxListeners } from 'node:events';
import type { DiscoveredNode, Discovery, DiscoveryChange, PeerAddress, Timer } from '@raft/base';
import { RaftError } from '@raft/base';
import { Backoff } from '@raft/base/helpers';
import { having } from '@raft/base/internal';
import { byId } from '../../../log/configuration.js';
import { isSamePlace } from '../../../log/places.js';
import { isLoopback } from '../../../util/loopback.js';
import { endsInTime, ignoringFailure } from '../../../util/release.js';
import type { NodeContext } from '../../context/context.js';
import { memberIdsOf } from '../../loop/own-cluster.js';
import type { Place } from '../../loop/peer-payloads.js';
import { GuessedIds } from './guessed-ids.js';

/** How long a stop waits for the registry, and how long the discovery then still has to close. */
const stopWithinMs = 4_000;
const closeWithinMs = 250;

/** The delays after a failure of the registry. */
const retryDelays = { firstMs: 250, maxMs: 15_000 };

/** The key of a registration's metadata that names its cluster. */
const clusterKey = 'cluster';

export interface DiscoveredPeersParts extends NodeContext {
  readonly discovery: Discovery;
  /** A node was added, removed or updated. */
  onChange(): void;
  /** Called when the registry reports a new address for this node itself: see `DiscoveredPeers.place`. */
  onMoved(): void;
}

/**
 * The nodes registered for this cluster. They supply addresses, never membership. An unavailable registry is logged and
 * retried, and does not affect the cluster.
 */
export class DiscoveredPeers {
  /** This node's address according to the registry, if the node does not know it itself. */
  place: Place | null = null;
  /**
   * Whether the registry has returned its list of nodes. This node registers before it reads the list, so a node that
   * registers later will see this one.
   */
  hasResponded = false;
  /** The error of the latest call to the registry; null once the registry is watched again. */
  failure: string | null = null;
  /** The registrations, by the id in the registry. */
  private readonly listed = new Map<string, DiscoveredNode>();
  private readonly guessedIds = new GuessedIds();
  /** The other nodes, by their real id. */
  private known = new Map<string, PeerAddress>();
  private suspected = new Set<string>();
  private readonly ending = new AbortController();
  private timer: Timer | null = null;
  private readonly backoff: Backoff;
  private isStarted = false;
  private isRegistered = false;
  private following: Promise<void> = Promise.resolve();

  constructor(private readonly parts: DiscoveredPeersParts) {
    this.backoff = new Backoff(parts.clock, retryDelays);
    setMaxListeners(0, this.ending.signal);
  }

  /** The other nodes, by id. */
  get nodes(): readonly PeerAddress[] {
    return [...this.known.values()].sort(byId);
  }

  find(id: string): PeerAddress | undefined {
    return this.known.get(id);
  }

  /** See `DiscoveredNode.isSuspected`. */
  isSuspected(id: string): boolean {
    return this.suspected.has(id);
  }

  /** Why the discovery can list only some of the registered nodes; undefined if it reports no such problem. */
  get incomplete(): string | undefined {
    return having(this.parts.discovery, 'describe')?.describe().incomplete;
  }

  /** Why the registry does not respond now; null if it does. */
  get outage(): string | null {
    const { failure, hasResponded, parts } = this;
    if (!hasResponded) return failure ?? 'the first request is pending';
    return failure ?? having(parts.discovery, 'describe')?.describe().failure ?? null;
  }

  /** The node `id` has answered at `place`. That corrects the registry, if it has only guessed the id there. */
  found(place: Place, id: string): void {
    const isGuess = [...this.listed.values()].some((node) => node.isIdGuessed === true && isSamePlace(node, place));
    if (isGuess && this.guessedIds.learn(place, id)) this.update();
  }

  start(): void {
    this.following = this.follow().then(
      () => this.tryAgain('the watch has ended'),
      (error: unknown) => {
        this.failure = RaftError.from(error).message;
        this.tryAgain(error);
      },
    );
  }

  /** Unregisters and stops the discovery, ignoring registry errors. A silent registry is left to expire the entry. */
  async stop(): Promise<void> {
    const { discovery, logger, clock } = this.parts;
    this.ending.abort();
    this.timer?.cancel();
    const deadline = clock.now() + stopWithinMs;
    const isUnregistered = !this.isRegistered || (await endsInTime(() => discovery.unregister(), clock, stopWithinMs));
    // Also stops a discovery that is still starting, which would otherwise be waited for.
    const stopped = ignoringFailure(() => discovery.stop()).then(() => this.following);
    const isStopped = await endsInTime(() => stopped, clock, Math.max(closeWithinMs, deadline - clock.now()));
    if (isUnregistered && isStopped) return;
    logger.warn(
      {},
      'stopping without a response from the discovery: this node may stay registered until its entry expires',
    );
  }

  private async follow(): Promise<void> {
    const { discovery, nodeId, options, transport } = this.parts;
    if (!this.isStarted) await discovery.start();
    this.isStarted = true;
    if (this.ending.signal.aborted) return;
    if (!this.isRegistered) {
      await discovery.register({ id: nodeId, ...transport.address(), metadata: { [clusterKey]: options.clusterId } });
    }
    this.isRegistered = true;
    if (!this.hasResponded) for (const node of await discovery.getNodes()) this.apply({ type: 'added', node });
    this.hasResponded = true;
    this.failure = null;
    for await (const change of discovery.watch({ signal: this.ending.signal })) {
      this.backoff.reset();
      this.apply(change);
    }
  }

  private tryAgain(error: unknown): void {
    if (this.ending.signal.aborted) return;
    const { logger, clock } = this.parts;
    const retryMs = this.backoff.nextMs();
    logger.warn({ err: error, retryMs }, 'the registry is unavailable; new addresses cannot be found');
    this.timer = clock.setTimer(() => this.start(), retryMs);
  }

  private apply({ type, node }: DiscoveryChange): void {
    if (this.ending.signal.aborted) return;
    const { nodeId, transport, logger } = this.parts;
    if (node.id === nodeId && type !== 'removed' && isLoopback(transport.address())) {
      this.moveTo(node);
      return;
    }
    const isGuess = node.isIdGuessed === true;
    const isOwnGuess = isGuess && isSamePlace(node, transport.address());
    if (!isOwnGuess && this.isForeign(node)) return;
    if (type === 'added' && !isGuess && !this.known.has(node.id) && this.isNonMember(node.id)) {
      logger.warn({ node: node.id }, 'a non-member is registered; ignored until it requests to join');
    }
    if (type === 'removed' || isOwnGuess) this.listed.delete(node.id);
    else this.listed.set(node.id, node);
    this.update();
  }

  private update(): void {
    const { nodeId, transport, onChange } = this.parts;
    const nodes = this.guessedIds.correct([...this.listed.values()]);
    this.known = new Map(nodes.map(({ id, address, port }) => [id, { id, address, port }]));
    this.suspected = new Set(
      nodes.filter((node) => node.isSuspected === true && node.id !== nodeId).map(({ id }) => id),
    );
    const own = this.known.get(nodeId);
    this.known.delete(nodeId);
    if (own !== undefined && isLoopback(transport.address())) this.moveTo(own);
    onChange();
  }

  private moveTo({ address, port }: Place): void {
    if (this.place !== null && isSamePlace(this.place, { address, port })) return;
    this.place = { address, port };
    this.parts.onMoved();
  }

  /** Whether a cluster exists and the node is not a member. */
  private isNonMember(id: string): boolean {
    const ids = memberIdsOf(this.parts.replica);
    return ids.length > 0 && !ids.includes(id);
  }

  /** Registrations under this node's id, or for another cluster, are ignored. */
  private isForeign({ id, address, port, metadata }: DiscoveredNode): boolean {
    const { nodeId, options, logger } = this.parts;
    const { clusterId } = options;
    const cluster = metadata?.[clusterKey] ?? clusterId;
    if (id === nodeId) logger.warn({ address, port }, 'another process is registered under this node id; ignored');
    else if (cluster !== clusterId) {
      logger.warn({ node: id, cluster }, 'a node of another cluster is registered; ignored');
    } else return false;
    return true;
  }
}
