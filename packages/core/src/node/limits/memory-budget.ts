import { having } from '@raft/base/internal';
import type { NodeContext } from '../context/context.js';
import type { Calls } from '../loop/pending-calls.js';

/** Proposals are rejected above this fraction of the limit, so that work in progress has room to finish. */
const admittedShare = 0.9;

export interface MemoryParts extends NodeContext {
  readonly calls: Pick<Calls, 'heldBytes'>;
}

/** Tracks the node's memory: cached entries, pending commands and send queues. */
export class Memory {
  private toSend = 0;

  constructor(private readonly parts: MemoryParts) {}

  get bytes(): number {
    const { replica, calls } = this.parts;
    return replica.log.cache.heldBytes + calls.heldBytes + this.toSend;
  }

  /**
   * Whether a command of this size fits into the memory limit. Urgent commands may use all of `maxMemoryBytes`, others
   * only the fraction `admittedShare`.
   */
  admits(bytes: number, isUrgent = false): boolean {
    return this.bytes + bytes <= (isUrgent ? 1 : admittedShare) * this.parts.options.maxMemoryBytes;
  }

  /**
   * Whether these bytes fit while leaving half of the reserve free. The reserve is the part of `maxMemoryBytes` above
   * `admittedShare`, which is kept for urgent commands.
   */
  admitsToHalfReserve(bytes: number): boolean {
    return this.bytes + bytes <= ((1 + admittedShare) / 2) * this.parts.options.maxMemoryBytes;
  }

  /** Samples the size of the transport's queues. Called periodically. */
  poll(): void {
    const { transport } = this.parts;
    this.toSend =
      transport.queuedBytes ??
      having(transport, 'stats')
        ?.stats()
        .peers.reduce((sum, peer) => sum + peer.queuedBytes, 0) ??
      0;
  }
}
