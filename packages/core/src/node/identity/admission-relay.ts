/**
 * Relaying of admission requests, for a starting node that does not reach all members. Peers take turns on both hops: if
 * each relayed to all, the traffic of members that wait for a quorum would grow with the cube of their number.
 */
import type { AdmissionRequest, AdmissionResponse, AdmissionResult } from '../loop/peer-payloads.js';
import type { ContextWith } from '../shared/shared-parts.js';

/** The first round of requests is not relayed, because it usually reaches all members. */
const firstRelayedRound = 2;
const relayingVoters = 2;

/**
 * Relayed responses are dropped after this many heartbeat intervals without a request. A starting node repeats its
 * request at every interval, so by then it has been admitted or has stopped.
 */
const keptHeartbeats = 100;
/** A node counts as waiting for this many heartbeat intervals after its request. */
const waitingHeartbeats = 2;

export interface RelayCandidates {
  /** Those that are not among the `learners` count as voters. */
  readonly peers: readonly string[];
  readonly learners: readonly string[];
  hasResponded(id: string): boolean;
}

/**
 * The peers that a starting node asks to relay its request in this round: two voters and one learner, in turn. At first
 * all voters relay, so that an objection arrives before the grace period ends.
 */
export function relaysOfRound(round: number, { peers, learners, hasResponded }: RelayCandidates): readonly string[] {
  const turn = round - firstRelayedRound;
  if (turn < 0) return [];
  const voters = peers.filter((id) => !learners.includes(id));
  return [
    ...(turn === 0 ? voters : cycle(voters.filter(hasResponded), turn * relayingVoters, relayingVoters)),
    ...cycle(learners.filter(hasResponded), turn, 1),
  ];
}

/** Up to `count` different ids from position `start` on, wrapping around. */
function cycle(ids: readonly string[], start: number, count: number): readonly string[] {
  return Array.from({ length: Math.min(count, ids.length) }, (_, i) => ids[(start + i) % ids.length]!);
}

interface Relayed {
  /** The responses that the requester has yet to get. */
  readonly responses: Map<string, AdmissionResult>;
  askedAt: number;
  /** The position of the learner that gets this request next. */
  nextLearner: number;
}

/** Passes other nodes' admission requests on to the members, and collects the responses. */
export class AdmissionRelay {
  /**
   * By boot id and boot epoch, oldest first. Entries expire by age: with a size limit, many nodes that start together
   * would keep evicting each other's entries.
   */
  readonly #relayed = new Map<string, Relayed>();
  readonly #parts: ContextWith<'peerRpc'>;

  constructor(parts: ContextWith<'peerRpc'>) {
    this.#parts = parts;
  }

  /**
   * Sends the request to all voters, and to an equal share of the learners for each waiting node. Learners matter because
   * one may know a later boot, or may have been promoted without this node's knowledge.
   */
  forward(request: AdmissionRequest): void {
    const { replica, peerRpc } = this.#parts;
    const relayed = this.#renew(keyOf(request));
    const peers = replica.others().filter((id) => id !== request.id);
    const learners = peers.filter((id) => replica.configuration.learners.includes(id));
    const voters = peers.filter((id) => !learners.includes(id));
    const share = cycle(learners, relayed.nextLearner, Math.ceil(learners.length / this.#waitingAt(relayed.askedAt)));
    relayed.nextLearner += share.length;
    // Also ask the peers that have already accepted the request: they may have learned of a change since.
    for (const peer of [...voters, ...share]) {
      peerRpc.ask(peer, 'admit', { ...request, relay: false }, ({ ruling }: AdmissionResponse) => {
        relayed.responses.set(peer, ruling);
      });
    }
  }

  /**
   * The responses that have arrived since the requester last asked. Older ones could overwrite what it has learned since.
   * Only `outdated` is repeated, because it is final and must not be lost.
   */
  takeResponses(request: AdmissionRequest): AdmissionResponse['others'] {
    const responses = this.#relayed.get(keyOf(request))?.responses;
    if (responses === undefined) return {};
    const taken = Object.fromEntries(responses);
    for (const [peer, ruling] of responses) if (ruling !== 'outdated') responses.delete(peer);
    return taken;
  }

  #renew(key: string): Relayed {
    const { clock, options } = this.#parts;
    const now = clock.now();
    const relayed: Relayed = this.#relayed.get(key) ?? { responses: new Map(), askedAt: now, nextLearner: 0 };
    relayed.askedAt = now;
    this.#relayed.delete(key);
    this.#relayed.set(key, relayed);
    for (const [old, { askedAt }] of this.#relayed) {
      if (now - askedAt <= keptHeartbeats * options.heartbeatIntervalMs) break;
      this.#relayed.delete(old);
    }
    return relayed;
  }

  #waitingAt(now: number): number {
    const since = now - waitingHeartbeats * this.#parts.options.heartbeatIntervalMs;
    return [...this.#relayed.values()].filter(({ askedAt }) => askedAt >= since).length;
  }
}

/** The key includes the boot epoch, because a response is valid for one epoch only. */
function keyOf({ life, boot }: AdmissionRequest): string {
  return `${life} ${boot}`;
}
