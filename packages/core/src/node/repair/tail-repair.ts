import type { PeerAddress, Timer } from '@raft/base';
import type { ContextWith } from '../shared/shared-parts.js';
import type { PeerFetch } from './peer-fetch.js';

export interface TailRepairParts extends ContextWith<'driver'> {
  /** See `OpenedData`. */
  readonly laterMembers: readonly PeerAddress[];
}

/**
 * A node with an incomplete log does not vote. If no leader can be elected without it, it fetches the lost entries from
 * any member whose log has its last acknowledged entry.
 */
export class TailRepair {
  private timer: Timer | null = null;
  private stopped = false;

  constructor(
    private readonly parts: TailRepairParts,
    private readonly others: PeerFetch,
  ) {}

  start(): void {
    const { replica, clock, options, onFailure } = this.parts;
    if (this.stopped || replica.log.isWhole) return;
    this.timer = clock.setTimer(() => {
      this.restoreEntries().then(() => this.start(), onFailure);
    }, options.heartbeatIntervalMs);
  }

  /** Does not wait for pending responses, which no longer have any effect. */
  stop(): void {
    this.stopped = true;
    this.timer?.cancel();
  }

  private async restoreEntries(): Promise<void> {
    const { replica, driver, laterMembers } = this.parts;
    const { log } = replica;
    // A leader replicates the missing entries anyway.
    while (!log.isWhole && replica.leader === null) {
      const end = { index: log.lastIndex, term: log.lastTerm };
      const peers = new Set([...replica.others(), ...laterMembers.map(({ id }) => id)]);
      const blocks = await this.others.ask(end, log.promised!, [...peers]);
      if (typeof blocks === 'string') return;
      driver.input(() => replica.restoreEntries(end, blocks));
    }
  }
}
