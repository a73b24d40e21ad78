import { setMaxListeners } from 'node:events';
import type { Clock, Timer } from '../../contracts/clock.js';
import type { DiscoveredNode, Discovery, DiscoveryChange } from '../../contracts/discovery.js';
import type { Logger } from '../../contracts/logger.js';
import type { PeerAddress, Transport } from '../../contracts/transport.js';
import { byId } from '../../log/configuration.js';
import type { Place } from '../identity/probes.js';

/** Bounds of the exponential backoff after a registry failure. */
const firstRetryMs = 250;
const longestRetryMs = 15_000;

/** The key of a registration's metadata that names its cluster. */
const clusterKey = 'cluster';

/** A transport on a wildcard address advertises loopback unless it was given an address to advertise. */
export function isLoopback({ address }: Place): boolean {
  return /^(127\.|::1$)/.test(address);
}

export function isSamePlace(a: Place, b: Place): boolean {
  return a.address === b.address && a.port === b.port;
}

export interface DiscoveredPeersParts {
  readonly discovery: Discovery;
  readonly nodeId: string;
  readonly clusterId: string;
  readonly clock: Clock;
  readonly logger: Logger;
  /** This node's address; known once its transport listens. */
  address(): Place;
  /** Whether a cluster exists and the node is not a member. */
  isNonMember(id: string): boolean;
  /** A node was added, removed or updated. */
  onChange(): void;
}

type DiscoveredPeersOptions = Pick<DiscoveredPeersParts, 'nodeId' | 'clusterId' | 'logger'> & {
  readonly discovery?: Discovery;
  readonly transport: Transport;
};

/** Null without a registry. */
export function discoveredPeersOf(
  options: DiscoveredPeersOptions,
  clock: Clock,
  members: Pick<DiscoveredPeersParts, 'isNonMember' | 'onChange'>,
): DiscoveredPeers | null {
  const { discovery, transport, nodeId, clusterId, logger } = options;
  if (discovery === undefined) return null;
  return new DiscoveredPeers({
    discovery,
    nodeId,
    clusterId,
    logger,
    clock,
    ...members,
    address: () => transport.address(),
  });
}

/**
 * The nodes registered for this cluster. They supply addresses, never membership. An unavailable registry is logged and
 * retried, and does not affect the cluster.
 */
export class DiscoveredPeers {
  /** This node's address according to the registry, if the node does not know it itself. */
  place: Place | null = null;
  /** The registry was listed after this node registered, so any node missing from the list will see this one. */
  hasResponded = false;
  private readonly known = new Map<string, PeerAddress>();
  private readonly ending = new AbortController();
  private timer: Timer | null = null;
  private retryMs = firstRetryMs;
  private isStarted = false;
  private isRegistered = false;
  private following: Promise<void> = Promise.resolve();

  constructor(private readonly parts: DiscoveredPeersParts) {
    setMaxListeners(0, this.ending.signal);
  }

  /** The others, by id. */
  get nodes(): readonly PeerAddress[] {
    return [...this.known.values()].sort(byId);
  }

  find(id: string): PeerAddress | undefined {
    return this.known.get(id);
  }

  start(): void {
    this.following = this.follow().then(
      () => this.tryAgain('the watch has ended'),
      (error: unknown) => this.tryAgain(error),
    );
  }

  /** Unregisters and stops the discovery, ignoring registry errors. */
  async stop(): Promise<void> {
    const { discovery } = this.parts;
    this.ending.abort();
    this.timer?.cancel();
    if (this.isRegistered) await discovery.unregister().catch(() => {});
    // Also stops a discovery that is still starting, which would otherwise be waited for.
    await discovery.stop().catch(() => {});
    await this.following;
  }

  private async follow(): Promise<void> {
    const { discovery, nodeId, clusterId, address } = this.parts;
    if (!this.isStarted) await discovery.start();
    this.isStarted = true;
    if (this.ending.signal.aborted) return;
    if (!this.isRegistered) {
      await discovery.register({ id: nodeId, ...address(), metadata: { [clusterKey]: clusterId } });
    }
    this.isRegistered = true;
    if (!this.hasResponded) for (const node of await discovery.getNodes()) this.apply({ type: 'added', node });
    this.hasResponded = true;
    for await (const change of discovery.watch({ signal: this.ending.signal })) {
      this.retryMs = firstRetryMs;
      this.apply(change);
    }
  }

  private tryAgain(error: unknown): void {
    if (this.ending.signal.aborted) return;
    const { logger, clock } = this.parts;
    logger.warn({ err: error, retryMs: this.retryMs }, 'the registry is unavailable; members are not affected');
    this.timer = clock.setTimer(() => this.start(), this.retryMs);
    this.retryMs = Math.min(2 * this.retryMs, longestRetryMs);
  }

  private apply({ type, node }: DiscoveryChange): void {
    const { nodeId, address, logger, isNonMember, onChange } = this.parts;
    if (node.id === nodeId && type !== 'removed' && isLoopback(address())) {
      this.place = { address: node.address, port: node.port };
      return;
    }
    if (this.isForeign(node)) return;
    if (type === 'added' && !this.known.has(node.id) && isNonMember(node.id)) {
      logger.warn({ node: node.id }, 'a non-member is registered; ignored until it requests to join');
    }
    if (type === 'removed') this.known.delete(node.id);
    else this.known.set(node.id, { id: node.id, address: node.address, port: node.port });
    onChange();
  }

  /** Registrations under this node's id, or for another cluster, are ignored. */
  private isForeign({ id, address, port, metadata }: DiscoveredNode): boolean {
    const { nodeId, clusterId, logger } = this.parts;
    const cluster = metadata?.[clusterKey] ?? clusterId;
    if (id === nodeId) logger.warn({ address, port }, 'another process is registered under this node id; ignored');
    else if (cluster !== clusterId)
      logger.warn({ node: id, cluster }, 'a node of another cluster is registered; ignored');
    else return false;
    return true;
  }
}
