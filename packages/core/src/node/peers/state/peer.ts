import type { Message } from '@raft/base';
import { isSamePlace } from '../../../log/places.js';
import type { Place, ProbeReport } from '../../loop/peer-payloads.js';
import { type Link, never } from './link.js';

/** A process that has been heard under a peer's id. */
export interface Process {
  /** The boot id. */
  readonly life: string;
  readonly since: number;
  heardAt: number;
  /** When it last sent anything but a probe, which only a process does that gets this node's messages. */
  activeAt: number;
  /** Where its probes say it is. */
  place: Place | null;
  /** It has responded for another cluster. */
  isOfOtherCluster: boolean;
}

/** A member accepts this node's connections but has not answered it, which is all that a copy or a moved member sees of the others. */
interface Silence {
  /** When the first connection was made. */
  readonly since: number;
  /** The address of the latest connection. */
  readonly place: Place;
  /** When that connection was lost; Infinity while it is open. */
  closedAt: number;
  isLogged: boolean;
}

/**
 * A member does not know this node's id. It has missed this node's addition, or belongs to the original of a test system
 * that has added this node. A member that lags has no leader, or one that knows this node.
 */
interface Unawareness {
  /** The first and the last report of another leader; null if there was none. */
  readonly led: { readonly from: number; readonly to: number } | null;
  /** Since when it has reported no leader; null while it has one. */
  readonly leaderlessSince: number | null;
  readonly reportedAt: number;
}

/** What this node knows, in this boot, of one other id. */
export class Peer {
  /** Where the transport dials it; null if this node has no address for it. */
  dialled: Place | null = null;
  /** Its address in the configuration; null if it is no member. */
  stored: Place | null = null;
  /** It is a member, or was in this boot. A copy that removes a member may still list it in `peers`. */
  wasMember = false;
  /** It dials this node, which has no cluster and no address for it. */
  isCaller = false;
  /** Until when the dialled address is tried. */
  triedUntil = never;
  /** The boot whose probe has last chosen among the member's addresses. */
  followedLife: string | null = null;

  /** Null unless it is a member. */
  link: Link | null = null;

  /** When it was last sent a regular probe, and one for a message that waits. */
  askedAt = never;
  hurriedAt = never;
  /** Its latest response. Null before the first, and after messages to it were lost. */
  report: ProbeReport | null = null;
  /** Why its last report was forgotten. Unlike the outage of a link, this outlasts a new connection. */
  loss: { readonly reason: string; readonly isOtherCluster: boolean } | null = null;
  /** The address from which its last response came that showed it to belong with this process. */
  answeredAt: Place | null = null;
  /** Its last response came from a release that is too old. That is no answer, so it gets only probes. */
  isTooOld = false;
  silence: Silence | null = null;
  unawareness: Unawareness | null = null;

  /** The messages that wait for its answer. */
  held: { readonly messages: Message[]; readonly since: number } | null = null;
  /** Their loss was the last one to be reported. */
  isGivenUp = false;

  /** In the order in which they were first heard. */
  processes: readonly Process[] = [];
  overlapLoggedAt = never;
  /** The member's incarnation, when a node with another one was last seen under its id. */
  mismatchedIncarnation: string | null = null;
  /** The member's address, when its node was rejected for another cluster's data. Such a node stops before a probe finds that out. */
  rejectedAt: Place | null = null;

  constructor(readonly id: string) {}

  /** It has responded, and no message to it was lost since. */
  get hasResponded(): boolean {
    return this.report !== null;
  }

  /** It has answered a probe at the address at which it is dialled. */
  get hasAnswered(): boolean {
    return this.dialled !== null && this.answeredAt !== null && isSamePlace(this.answeredAt, this.dialled);
  }

  /** It is a member that has not answered, and so gets nothing but probes and responses. */
  get awaitsAnswer(): boolean {
    return this.wasMember && !this.hasAnswered;
  }

  /** Its last response no longer shows how it is. */
  forgetReport(reason: string, isOtherCluster = false): void {
    if (this.askedAt === never) return;
    this.report = null;
    this.loss = { reason, isOtherCluster };
  }

  /** What is known of its processes stays until the next poll, because the peer may be listed again at once. */
  forgetAddresses(): void {
    this.dialled = null;
    this.stored = null;
    this.followedLife = null;
    this.answeredAt = null;
    this.wasMember = false;
    this.triedUntil = never;
  }
}
