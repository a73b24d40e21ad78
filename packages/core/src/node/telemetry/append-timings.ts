/** Entries in one message to a follower. */
export interface Flight {
  readonly firstIndex: number;
  readonly lastIndex: number;
  readonly sentAt: number;
}

/**
 * The most appends that are tracked per peer, more than any in-flight window holds. Beyond this, the oldest
 * unacknowledged appends are dropped.
 */
const maxFlights = 1_024;

/** The send times of unacknowledged appends, by peer. */
export class AppendTimings {
  private readonly byPeer = new Map<string, Flight[]>();

  constructor(private readonly isMember: (peer: string) => boolean) {}

  sent(peer: string, flight: Flight): void {
    const flights = this.byPeer.get(peer) ?? this.add(peer);
    if (flights.push(flight) > maxFlights) flights.shift();
  }

  /** Starts to track a peer, and drops the peers that are no longer members. */
  private add(peer: string): Flight[] {
    for (const id of this.byPeer.keys()) if (!this.isMember(id)) this.byPeer.delete(id);
    const flights: Flight[] = [];
    this.byPeer.set(peer, flights);
    return flights;
  }

  /**
   * Removes the appends up to `index` and returns them merged, with the send time of the last; null if there are none.
   */
  acknowledged(peer: string, index: number): Flight | null {
    const flights = this.byPeer.get(peer) ?? [];
    const newest = flights.findLastIndex(({ lastIndex }) => lastIndex <= index);
    if (newest === -1) return null;
    if (newest === 0) return flights.shift()!;
    const { lastIndex, sentAt } = flights[newest]!;
    return { firstIndex: flights.splice(0, newest + 1)[0]!.firstIndex, lastIndex, sentAt };
  }
}
