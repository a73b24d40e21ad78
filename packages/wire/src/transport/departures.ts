import type { Connection } from './carrier.js';

/** The flushed frames of one connection, as positions in its `sentBytes`. */
interface Departure {
  readonly connection: Connection;
  /** Frames that are written later are not waited for, so that a busy connection cannot prolong the wait. */
  readonly end: number;
  sent: number;
}

/**
 * Waits until flushed frames have reached the kernel. TLS and HTTP/2 complete a write only at the end of an event-loop
 * iteration, and hold the next one until then. Without this wait, a message would leave after the leader's own sync, and the
 * followers' syncs would follow that instead of overlapping it.
 */
export class Departures {
  /** The `sentBytes` at which a connection last spent an iteration without progress. */
  private readonly stalls = new WeakMap<Connection, number>();

  /** Calls `done` once each connection has passed on its frames or has stalled: it never waits for a peer to read. */
  wait(connections: readonly Connection[], done: () => void): void {
    const departures: Departure[] = [];
    for (const connection of connections) {
      const sent = connection.sentBytes;
      if (this.stalls.get(connection) !== sent)
        departures.push({ connection, sent, end: sent + connection.unsentBytes });
    }
    this.follow(departures, done);
  }

  private follow(departures: readonly Departure[], done: () => void): void {
    if (departures.length === 0) done();
    else setImmediate(() => this.follow(departures.filter(this.advance), done));
  }

  /** Records the progress of one iteration. Returns whether to wait for another. */
  private readonly advance = (departure: Departure): boolean => {
    const { connection } = departure;
    const sent = connection.sentBytes;
    if (sent === departure.sent) {
      this.stalls.set(connection, sent);
      return false;
    }
    departure.sent = sent;
    return sent < departure.end && isHolding(connection);
  };
}

export function isHolding(connection: Connection): boolean {
  return connection.isHolding ?? connection.unsentBytes > 0;
}
