import type { Endpoint } from '../model.js';

/** The connections of one process, by the peer's id. */
interface Open {
  readonly outbound: Map<string, Endpoint>;
  readonly inbound: Map<string, Endpoint>;
}

/**
 * Which process is connected to which. As with the real transports, a sender dials, and a handshake closes the connections
 * of another process with that id.
 */
export class Connections {
  private readonly open = new Map<Endpoint, Open>();

  /** `onClosed` is told that `from` has lost its connection to `to`. */
  constructor(private readonly onClosed: (from: Endpoint, to: Endpoint, reason: string) => void) {}

  /** A message has arrived. If it is the first of a connection, the sender learns that its peer is reachable. */
  carried(from: Endpoint, to: Endpoint): void {
    const { outbound } = this.of(from);
    if (outbound.get(to.host.id) === to) return;
    outbound.set(to.host.id, to);
    from.host.post(from.run, 0, () => from.context?.onReachable(to.host.id));
    const accepting = this.of(to);
    const before = accepting.inbound.get(from.host.id);
    const dialled = accepting.outbound.get(from.host.id);
    accepting.inbound.set(from.host.id, from);
    if (before !== undefined && before !== from) this.close(before, to, 'the connection was replaced');
    if (dialled !== undefined && dialled !== from) this.close(to, dialled, 'the peer was restarted');
  }

  /** The sender was told of a loss, so its next message needs a new connection. */
  lost(from: Endpoint, to: string): void {
    this.open.get(from)?.outbound.delete(to);
  }

  ended(endpoint: Endpoint): void {
    this.open.delete(endpoint);
    for (const other of this.open.keys()) this.close(other, endpoint, 'the connection was closed');
  }

  private close(from: Endpoint, to: Endpoint, reason: string): void {
    if (this.open.get(from)?.outbound.get(to.host.id) !== to) return;
    this.lost(from, to.host.id);
    this.onClosed(from, to, reason);
  }

  private of(endpoint: Endpoint): Open {
    return this.open.getOrInsertComputed(endpoint, () => ({ outbound: new Map(), inbound: new Map() }));
  }
}
