import { isSameEpoch } from '../../consensus/rules/cluster-epoch.js';
import type { PeerIdentity } from '../../consensus/state/peer-identity.js';
import { RaftError } from '../../contracts/errors.js';
import { memberOf } from '../../log/configuration.js';
import { originOf } from '../identity/admission-server.js';
import type { Place } from '../identity/probes.js';
import type { LeaderRpc } from '../leadership/leader-rpc.js';
import { statusOf } from '../loop/failure-detector.js';
import { planReset } from '../membership/changes.js';
import { type ChangingParts, tryChange } from '../membership/try-change.js';
import type { ContextWith } from '../shared/shared-parts.js';

/** The requester's address. Its connection gives its id and incarnation. */
interface RejoinRequest extends Place {
  /** The cluster UUID and term of the requester's data; null if it has none. */
  readonly data: { readonly origin: string; readonly term: number } | null;
}

/** Empty if the request was granted, otherwise the reason. Null from a node that is not the leader. */
type RejoinResponse = { readonly refusal: string } | null;

export interface RejoiningParts extends ChangingParts, ContextWith<'peerRpc'> {
  readonly leaderRpc: LeaderRpc;
  address(): Place;
  /** The ids of the other nodes in the registry. */
  listed(): readonly string[];
  /** Called when the peer answers the `rejoin` request with an error, as releases without that request do. */
  onUnsupported(peer: string): void;
}

/**
 * `autoRejoin`: a node joins under an id that the cluster may know already. The leader does what an operator would:
 * `addNode` for a new or removed id, and `replaceNode` for a member that has lost its storage. Both make the node a
 * learner, so it never votes under its former incarnation.
 */
export class Rejoining {
  /** The leader's last reason not to add this node; empty if there is none. */
  refusal = '';
  private askedAt = Number.NEGATIVE_INFINITY;

  constructor(private readonly parts: RejoiningParts) {
    parts.peerRpc.on('rejoin', async (from, request: RejoinRequest): Promise<RejoinResponse> => {
      if (parts.replica.leadership === null) return null;
      return { refusal: await this.decide(from, request).catch((error: unknown) => RaftError.from(error).message) };
    });
  }

  /** Asks every listed node, because this one does not know the leader. */
  ask(): void {
    const { replica, peerRpc, clock, options, logger, address, listed, onUnsupported } = this.parts;
    if (clock.now() < this.askedAt + options.electionTimeoutMaxMs) return;
    this.askedAt = clock.now();
    const data = replica.hasCluster ? { origin: originOf(replica), term: replica.term } : null;
    const request: RejoinRequest = { ...address(), data };
    for (const peer of listed()) {
      const answered = (response: RejoinResponse): void => {
        if (response === null || response.refusal === this.refusal) return;
        const { refusal } = response;
        this.refusal = refusal;
        if (refusal !== '') logger.warn({ peer, refusal }, 'the cluster did not add this node yet; retrying');
      };
      peerRpc.ask(peer, 'rejoin', request, answered, () => onUnsupported(peer));
    }
  }

  /** Handles a rejoin request on the leader. Resolves with the reason for a rejection, or with an empty string. */
  private async decide({ id, incarnation }: PeerIdentity, { address, port, data }: RejoinRequest): Promise<string> {
    const { replica, leaderRpc, options, listed } = this.parts;
    const member = memberOf(replica.configuration, id);
    if (member !== undefined && [incarnation, ''].includes(member.incarnation)) return '';
    if (data !== null && (data.origin !== originOf(replica) || !isSameEpoch(data.term, replica.term))) {
      return `node '${id}' has the data of another cluster: start it with its own data, or with empty storage`;
    }
    if (member !== undefined || replica.wasRemoved(id)) {
      const call = `${member === undefined ? 'addNode' : 'replaceNode'}('${id}')`;
      if (options.autoRejoin !== true) return `autoRejoin is off on the leader ${replica.id}: run ${call}`;
      if (!listed().includes(id)) return `the leader ${replica.id} does not find '${id}' in the registry`;
    }
    if (member !== undefined) {
      return data === null ? this.replace(id, { address, port }) : `member '${id}' has other data than this node`;
    }
    await leaderRpc.call('addNode', { member: { id, address, port } }, options.membershipTimeoutMs, true);
    return '';
  }

  private replace(id: string, place: Place): string {
    const { replica, clock, logger } = this.parts;
    // A second process under the id of a running member must not take its vote away.
    if (statusOf(replica, id, clock.now()) !== 'failed') {
      return `member '${id}' was recently running with its data; it is replaced once it counts as failed`;
    }
    let refusal = 'the membership cannot be changed at the moment';
    tryChange(this.parts, planReset(id, place), () => {
      refusal = '';
      logger.warn({ peer: id }, 'a member has lost its storage, and is replaced by an empty learner');
    });
    return refusal;
  }
}
