import { RaftError } from '@raft/base';
import { isSamePlace, placeText } from '../../log/places.js';
import type { AdmissionClient } from '../identity/admission-client.js';
import { isLoneFounder } from '../membership/first-member.js';
import type { ContextWith } from '../shared/shared-parts.js';
import { isUnreachable, type JoinTarget, type JoinTargets } from './join-targets.js';
import type { OwnAddress } from './own-address.js';

export interface LoneStartParts extends ContextWith<'peers'> {
  readonly targets: Pick<JoinTargets, 'all' | 'states' | 'originAt'>;
  readonly ownAddress: Pick<OwnAddress, 'current'>;
  readonly admission: Pick<AdmissionClient, 'start' | 'onMessageFrom'>;
}

const startEmpty = 'give up those data: move its data directory aside, and start it again';

/**
 * A node that has only ever run alone has not joined anything, so it obeys `join`. It stops if another cluster answers
 * at one of the addresses. It serves only if one of them is its own, as for the first of members that share a list.
 *
 * A member that has joined never stops for that reason: the other cluster may be its own first member, wiped.
 */
export class LoneStart {
  /** While it is true, this node does not request admission. It would lead before any answer had arrived. */
  isHolding: boolean;
  readonly #parts: LoneStartParts;
  /** The targets whose last answer came from another cluster. */
  readonly #foreign = new Set<JoinTarget>();
  #isListed = false;
  /** A name or a load balancer may hide another cluster behind this node, so the addresses are asked many times. */
  #holdsUntil: number | null = null;

  constructor(parts: LoneStartParts) {
    this.#parts = parts;
    this.isHolding = parts.targets.all.length > 0 && isLoneFounder(parts.replica);
  }

  get why(): string | null {
    if (!this.isHolding) return null;
    const what = 'has join, but also the data of a cluster of its own, and does not serve yet';
    if (this.#mayServe) return `${what}: it is checking that no other cluster runs at those addresses`;
    const { targets, ownAddress, replica } = this.#parts;
    const asFirst = this.#isListed
      ? 'correct the addresses in join, or the settings of the nodes there'
      : `add its own address, ${placeText(ownAddress.current)}, to join`;
    const next = targets.all.some((target) => this.#knowsNamesake(target))
      ? `Another process seems to run as ${replica.id}: if these data are a copy, stop this one. To join its cluster, choose another id, and ${startEmpty}`
      : `If it is the first member, ${asFirst}. To join another cluster, ${startEmpty}`;
    return `${what}: ${targets.states}. ${next}`;
  }

  poll(now: number): void {
    if (!this.isHolding) return;
    const { targets, ownAddress, options, admission } = this.#parts;
    this.#isListed ||= targets.all.some(({ place }) => isSamePlace(place, ownAddress.current));
    // The wait begins after the first outcomes, because a start that lacks CPU time can cost one request its answer.
    if (this.#holdsUntil === null || !this.#mayServe) this.#holdsUntil = now + options.electionTimeoutMaxMs;
    if (now < this.#holdsUntil) return;
    this.isHolding = false;
    admission.start();
  }

  /** Called for each outcome of a request to an address. */
  asked(target: JoinTarget): void {
    const { replica, targets, admission, clock, options, onFailure } = this.#parts;
    if (!isLoneFounder(replica)) return;
    const { found, place } = target;
    const origin = targets.originAt(target);
    const isForeign = origin !== null && origin !== '' && origin !== replica.configuration.origin;
    // A node that serves needs two answers in a row. The other may have run alone too, and then stops at once.
    if (isForeign && (this.isHolding || this.#foreign.has(target))) {
      const what = `node '${replica.id}' has the data of a cluster of its own, but another cluster runs at ${placeText(place)}, which is in join`;
      const next = `Its data are intact. To go on with them, stop that cluster if it is only a trial, or take that address out of join. To join that cluster, ${startEmpty}`;
      onFailure(new RaftError('RAFT_CLUSTER_MISMATCH', `${what}. ${next}`, { details: { nodeId: replica.id } }));
      return;
    }
    if (isForeign) this.#foreign.add(target);
    else this.#foreign.delete(target);
    if (!this.isHolding) return;
    this.#isListed ||= this.#isSelf(target);
    // This node's data are older than the cluster's growth, if the other has seen a later boot.
    if (found !== null && found.id !== replica.id && origin === replica.configuration.origin) {
      admission.onMessageFrom(found.id);
    }
    // Behind a load balancer, the next answer may be harmless again.
    if (!this.#isHarmless(target)) this.#holdsUntil = clock.now() + options.electionTimeoutMaxMs;
  }

  get #mayServe(): boolean {
    return this.#isListed && this.#parts.targets.all.every((target) => this.#isHarmless(target));
  }

  /** A copy of this node has its id and its cluster too. */
  #isSelf({ found }: JoinTarget): boolean {
    const { replica, ownAddress } = this.#parts;
    const isOwnCluster = (found?.origin ?? replica.configuration.origin) === replica.configuration.origin;
    return found?.id === replica.id && isOwnCluster && isSamePlace(found, ownAddress.current);
  }

  /** Whether the node at the address has this node's id without being it, or is connected to such a node. */
  #knowsNamesake(target: JoinTarget): boolean {
    const { found, failure } = target;
    return found === null
      ? failure?.code === 'RAFT_IDENTITY_CONFLICT'
      : found.id === this.#parts.replica.id && !this.#isSelf(target);
  }

  /** Whether nobody is at the address, or this node, or one without a cluster. A node that rejects this one may have any. */
  #isHarmless(target: JoinTarget): boolean {
    const { found, failure, place } = target;
    if (found !== null) return this.#isSelf(target) || this.#parts.targets.originAt(target) === '';
    // A node that is alone serves with a certificate that peers would reject, and so rejects itself.
    const rejectsItself =
      failure?.code === 'RAFT_UNAUTHENTICATED' && isSamePlace(place, this.#parts.ownAddress.current);
    return isUnreachable(target) || rejectsItself;
  }
}
