/** Entries in one message to a follower. */
export interface Flight {
  readonly firstIndex: number;
  readonly lastIndex: number;
  readonly sentAt: number;
}

/** More than any window has; the oldest of those that are never acknowledged go. */
const maxFlights = 1_024;

/** Which entries were sent to whom and when, until they are acknowledged. */
export class Flights {
  private readonly byPeer = new Map<string, Flight[]>();

  sent(peer: string, flight: Flight): void {
    const flights = this.byPeer.get(peer);
    if (flights === undefined) this.byPeer.set(peer, [flight]);
    else if (flights.push(flight) > maxFlights) flights.shift();
  }

  /** The entries up to `index` that were not acknowledged before, as one, sent when the last of them was; null for none. */
  acknowledged(peer: string, index: number): Flight | null {
    const flights = this.byPeer.get(peer) ?? [];
    const newest = flights.findLastIndex(({ lastIndex }) => lastIndex <= index);
    if (newest === -1) return null;
    const [first, ...others] = flights.splice(0, newest + 1);
    const last = others.at(-1) ?? first!;
    return { ...last, firstIndex: first!.firstIndex };
  }
}
