import type { Storage, Timer } from '@raft/base';
import { stickinessKey } from '../../disk/keys.js';
import { encodeRecord, readRecord } from '../../disk/record.js';
import type { NodeContext } from '../context/context.js';

/**
 * Reads the `leaderStickinessMs` stored before the restart: how long this node may have promised a leader not to vote
 * for another. 0 if the record is missing or unreadable.
 */
export async function loadPromisedStickiness(storage: Storage): Promise<number> {
  return (await readRecord<number>(storage, stickinessKey)) ?? 0;
}

/**
 * Stores `leaderStickinessMs`, the time after a heartbeat for which this node promises not to vote for another leader.
 * Leader leases depend on that promise, so it must survive a restart with a shorter setting. A longer time is promised
 * only once it is stored.
 */
export class PromisedStickiness {
  private timer: Timer | null = null;
  private writing: Promise<void> = Promise.resolve();

  constructor(private readonly context: NodeContext) {}

  /** Brings the stored value in line with `leaderStickinessMs`. Call it at startup and whenever the options change. */
  update(): void {
    const { replica, clock } = this.context;
    const { leaderStickinessMs, promisedStickinessMs } = replica.options;
    this.timer?.cancel();
    if (leaderStickinessMs > promisedStickinessMs) this.write(leaderStickinessMs);
    // The current promise must expire before a shorter one is stored.
    if (leaderStickinessMs < promisedStickinessMs) {
      this.timer = clock.setTimer(() => this.write(leaderStickinessMs), promisedStickinessMs);
    }
  }

  async stop(): Promise<void> {
    this.timer?.cancel();
    await this.writing;
  }

  private write(stickinessMs: number): void {
    const { storage, replica, onFailure } = this.context;
    this.writing = this.writing
      .then(() => storage.set(stickinessKey, encodeRecord(stickinessMs), { sync: true }))
      .then(() => replica.promiseStickiness(stickinessMs), onFailure);
  }
}
