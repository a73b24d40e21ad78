import { isLearner, memberOf } from '../../log/configuration.js';
import { originOf } from '../loop/own-cluster.js';
import type { RejoinRequest } from '../loop/peer-payloads.js';
import { newcomersOf } from '../membership/changes.js';
import type { ContextWith } from '../shared/shared-parts.js';
import type { OwnAddress } from './own-address.js';
import { RecentAnswer } from './recent-answer.js';

export interface JoinClientParts extends ContextWith<'peerRpc' | 'peers'> {
  readonly ownAddress: Pick<OwnAddress, 'current' | 'advertised'>;
}

type JoinMethod = 'join' | 'enlist' | 'rejoin';

/**
 * Asks a cluster to add this node. The callers repeat their call whenever they hear of that cluster, and this class limits
 * the rate. `JoinServer` is the other side.
 */
export class JoinClient {
  /** The cluster's last reason not to add this node, with the option `join` and with `autoRejoin`. */
  readonly enlistRefusal: RecentAnswer;
  readonly rejoinRefusal: RecentAnswer;
  /** The limits hold across all members, because adding a node waits for it to catch up. */
  readonly #askedAt = new Map<JoinMethod, number>();
  readonly #parts: JoinClientParts;

  constructor(parts: JoinClientParts) {
    this.#parts = parts;
    this.enlistRefusal = new RecentAnswer(parts);
    this.rejoinRefusal = new RecentAnswer(parts);
  }

  /** Asks a member that this node has found in the registry. */
  join(peer: string): void {
    const { peerRpc, logger, options, ownAddress } = this.#parts;
    if (!this.#takeTurn('join', 2 * options.electionTimeoutMaxMs)) return;
    logger.info({ peer }, 'requesting to join the cluster');
    peerRpc.ask(peer, 'join', ownAddress.advertised, ({ refusal }) => {
      if (refusal !== '') logger.warn({ peer, refusal }, 'the cluster did not add this node; retrying');
    });
  }

  /**
   * Asks a member that has started a cluster from the backup that this node was restored from. It may be repeated sooner
   * than `join`, because other restored nodes may be joining at the same time.
   */
  joinRestored(peer: string, source: string): void {
    const { peerRpc, logger, options, ownAddress } = this.#parts;
    if (!this.#takeTurn('join', options.electionTimeoutMinMs / 2)) return;
    peerRpc.ask(peer, 'join', { ...ownAddress.current, source }, ({ refusal }) => {
      if (refusal !== '') logger.info({ peer, refusal }, 'the restored cluster has not added this node yet');
    });
  }

  /** Asks a member at an address of the option `join`. */
  enlist(peer: string): void {
    const { peerRpc, options, ownAddress } = this.#parts;
    if (!this.#takeTurn('enlist', options.electionTimeoutMinMs / 2)) return;
    peerRpc.ask(peer, 'enlist', ownAddress.current, ({ refusal }) => this.enlistRefusal.set(refusal));
  }

  /** `autoRejoin`: asks every node in the registry, because this node does not know which is the leader. */
  rejoin(): void {
    const { replica, peerRpc, options, logger, ownAddress, peers } = this.#parts;
    if (!this.#takeTurn('rejoin', options.electionTimeoutMaxMs)) return;
    const data = replica.hasCluster ? { origin: originOf(replica), term: replica.term } : null;
    const request: RejoinRequest = { ...ownAddress.advertised, data, ...(this.#staysLearner && { learner: true }) };
    for (const { id: peer } of peers.registered) {
      peerRpc.ask(peer, 'rejoin', request, (response) => {
        if (response === null) return;
        const { refusal } = response;
        const isNew = refusal !== '' && refusal !== this.rejoinRefusal.last;
        this.rejoinRefusal.set(refusal || null);
        if (isNew) logger.warn({ peer, refusal }, 'the cluster did not add this node yet; retrying');
      });
    }
  }

  /** Call it when this node is leaving the cluster. */
  stopRejoining(): void {
    this.#askedAt.set('rejoin', Number.POSITIVE_INFINITY);
  }

  /** False if the last request was sent less than `everyMs` ago. */
  #takeTurn(method: JoinMethod, everyMs: number): boolean {
    const now = this.#parts.clock.now();
    if (now < (this.#askedAt.get(method) ?? Number.NEGATIVE_INFINITY) + everyMs) return false;
    this.#askedAt.set(method, now);
    return true;
  }

  get #staysLearner(): boolean {
    const { configuration, id, log } = this.#parts.replica;
    // For a while, the leader sends a removed member the entry that removes it.
    const isRemoved = memberOf(configuration, id) === undefined;
    const last = isRemoved ? log.configurationAt(log.configurationIndex - 1).configuration : configuration;
    return isLearner(last, id) && !newcomersOf(last).includes(id);
  }
}
