import type { PartVersions } from '@raft/base/internal';
import { RecentValues } from '../../../util/recent-values.js';
import type { Introduction } from '../../loop/peer-payloads.js';
import { ClockSkew } from './clock-skew.js';

/** The time of something that has not happened. */
export const never = Number.NEGATIVE_INFINITY;
/** How often a new or unresponsive member is asked for its introduction. */
export const askEveryMs = 1_000;

/**
 * The lower and upper bound of a clock offset: a member's wall clock minus this node's monotonic clock. The bounds are
 * one message round trip apart.
 */
export interface WallOffset {
  readonly low: number;
  readonly high: number;
}

/** The part of a peer's record that only a member has: whether messages reach it, its versions, and its clocks. */
export class Link {
  /** Why messages to the member are lost, and since when. A new connection ends that, and so does a response. */
  outage: { readonly reason: string; readonly since: number } | null = null;
  introduction: Introduction | null = null;
  /** When the member's process started, on this node's monotonic clock. */
  bootedAt = Number.POSITIVE_INFINITY;
  /** When it became a member for this node, or was last out of reach for an election timeout. */
  brokenAt: number;

  askedAt = never;
  respondedAt = never;
  /** When the first request since the last response was sent; Infinity if there is none. */
  unansweredSince = Number.POSITIVE_INFINITY;
  /** The shortest round trip so far; Infinity before the first. */
  distanceMs = Number.POSITIVE_INFINITY;
  readonly roundTripsMs = new RecentValues(3);
  seemsSlower = false;

  /** It may be out of date unless the member is reached. */
  readonly skew = new ClockSkew();
  /** It stays valid while the member is unreachable. */
  wallOffset: WallOffset = { low: never, high: Number.POSITIVE_INFINITY };

  constructor(now: number) {
    this.brokenAt = now;
  }

  /** The member has responded, and no message to it was lost since. */
  get isReached(): boolean {
    return this.outage === null && this.respondedAt > never;
  }

  /** The versions of its named state machines. Undefined while it is unreachable, because it may return with older code. */
  get parts(): PartVersions | undefined {
    return this.isReached ? this.introduction?.parts : undefined;
  }

  get isDiskLow(): boolean {
    return this.introduction?.isDiskLow === true;
  }

  /** How long its process has run; 0 while it is unreachable, because it may have restarted. */
  uptimeMs(now: number): number {
    return this.isReached ? now - this.bootedAt : 0;
  }

  /** How long its process has run, and been reachable for this node without a break. */
  steadyMs(now: number): number {
    return this.isReached ? Math.min(this.uptimeMs(now), now - this.brokenAt) : 0;
  }

  /** The shortest of the last round trips, or the age of three unanswered requests; null while it is unreachable. */
  roundTripMs(now: number): number | null {
    if (!this.isReached) return null;
    const silentMs = now - this.unansweredSince;
    return Math.max(this.roundTripsMs.least!, silentMs >= 3 * askEveryMs ? silentMs : 0);
  }

  /** Messages to the member arrive again. */
  endOutage(): void {
    // The requests of an outage were lost, and are not late.
    if (this.outage !== null) this.unansweredSince = Number.POSITIVE_INFINITY;
    this.outage = null;
  }
}

/** Stands in for the link of a peer that has none. */
export const noLink: Readonly<Link> = Object.freeze(new Link(never));
