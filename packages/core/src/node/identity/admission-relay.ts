import type { AdmissionRequest, AdmissionResponse, AdmissionResult } from '../loop/peer-payloads.js';
import type { ContextWith } from '../shared/shared-parts.js';

/**
 * Relayed responses are dropped after this many heartbeat intervals without a request. A starting node repeats its
 * request at every interval, so by then it has been admitted or has stopped.
 */
const keptHeartbeats = 100;
/** A node counts as waiting for this many heartbeat intervals after its request. */
const waitingHeartbeats = 2;

/** What a relay keeps for one starting node. */
interface Relayed {
  readonly responses: Map<string, AdmissionResult>;
  readonly isLearner: boolean;
  readonly askedAt: number;
  requestsUntilTurn: number;
  /** Whether the latest request went to all members. */
  wentToAll: boolean;
}

/**
 * Passes the admission requests of starting nodes on to the members, which they may not reach, and collects the responses.
 * Learners that wait at the same time take turns: otherwise their traffic would grow with the cube of their number.
 */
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

  /** Sends the request to all members. Between a learner's turns, its request goes only from voter to voter. */
  forward(request: AdmissionRequest): void {
    const { replica, peerRpc } = this.#parts;
    const relayed = this.#record(request);
    // A voter waits for no turn: an old copy of it can lose acknowledged writes, and any one member may be the only witness.
    relayed.wentToAll = !relayed.isLearner || this.#takeTurn(relayed);
    // Also ask the peers that have already accepted the request: they may have learned of a change since.
    for (const peer of replica.others()) {
      if (peer === request.id || !this.#goesTo(peer, relayed)) continue;
      peerRpc.ask(peer, 'admit', { ...request, relay: false }, ({ ruling }: AdmissionResponse) => {
        relayed.responses.set(peer, ruling);
      });
    }
  }

  /**
   * The responses for the requester. That of a peer which is not asked again is reported once, because it could overwrite
   * what the requester has learned since. `outdated` is final, and is always repeated.
   */
  takeResponses(request: AdmissionRequest): AdmissionResponse['others'] {
    const relayed = this.#relayed.get(keyOf(request));
    if (relayed === undefined) return {};
    const taken = Object.fromEntries(relayed.responses);
    for (const [peer, ruling] of relayed.responses) {
      if (ruling !== 'outdated' && !this.#goesTo(peer, relayed)) relayed.responses.delete(peer);
    }
    return taken;
  }

  #goesTo(peer: string, { wentToAll }: Relayed): boolean {
    return wentToAll || !(this.#isLearner(this.#parts.replica.id) || this.#isLearner(peer));
  }

  /** Of n waiting learners, each has its turn at every nth request, in the order of their arrival. */
  #takeTurn(relayed: Relayed): boolean {
    const since = relayed.askedAt - waitingHeartbeats * this.#parts.options.heartbeatIntervalMs;
    const others = [...this.#relayed.values()].filter(
      (other) => other !== relayed && other.isLearner && other.askedAt >= since,
    );
    const left = Math.min(relayed.requestsUntilTurn, others.length);
    relayed.requestsUntilTurn = left === 0 ? others.length : left - 1;
    return left === 0;
  }

  #record(request: AdmissionRequest): Relayed {
    const { clock, options } = this.#parts;
    const key = keyOf(request);
    const earlier = this.#relayed.get(key);
    const relayed: Relayed = {
      responses: earlier?.responses ?? new Map(),
      isLearner: this.#isLearner(request.id),
      askedAt: clock.now(),
      requestsUntilTurn: earlier?.requestsUntilTurn ?? Number.POSITIVE_INFINITY,
      wentToAll: false,
    };
    this.#relayed.delete(key);
    this.#relayed.set(key, relayed);
    for (const [old, { askedAt }] of this.#relayed) {
      if (relayed.askedAt - askedAt <= keptHeartbeats * options.heartbeatIntervalMs) break;
      this.#relayed.delete(old);
    }
    return relayed;
  }

  #isLearner(id: string): boolean {
    return this.#parts.replica.configuration.learners.includes(id);
  }
}

/** The key includes the boot epoch, because a response is valid for one epoch only. */
function keyOf({ life, boot }: AdmissionRequest): string {
  return `${life} ${boot}`;
}
