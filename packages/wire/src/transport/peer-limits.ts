import type { PeerLimits } from '@raft/core';
import type { Limits } from '../handshake/handshake.js';
import { wireLimits } from '../limits.js';

/** The limits that peers stated in their latest handshakes. An entry outlives the connection that it came from. */
export class PeerLimitsTable {
  /** Oldest handshake first. */
  private readonly byPeer = new Map<string, PeerLimits>();

  /** @param isConfigured such peers are never evicted */
  constructor(private readonly isConfigured: (peerId: string) => boolean) {}

  get(peerId: string): PeerLimits | undefined {
    return this.byPeer.get(peerId);
  }

  record(peerId: string, { maxMessageBytes, maxCommandBytes }: Limits): void {
    const limits = { ...(maxMessageBytes > 0 && { maxMessageBytes }), ...(maxCommandBytes > 0 && { maxCommandBytes }) };
    this.byPeer.delete(peerId);
    this.byPeer.set(peerId, Object.freeze(limits));
    if (this.byPeer.size > 2 * wireLimits.members) this.evictOne();
  }

  /** A dialler chooses its own id, so the table needs a bound. */
  private evictOne(): void {
    for (const peerId of this.byPeer.keys()) {
      if (this.isConfigured(peerId)) continue;
      this.byPeer.delete(peerId);
      return;
    }
  }
}
