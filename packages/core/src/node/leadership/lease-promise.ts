import type { Timer } from '../../contracts/clock.js';
import type { Storage } from '../../contracts/storage.js';
import { stickinessKey } from '../../disk/keys.js';
import { encodeRecord, readRecord } from '../../disk/record.js';
import type { NodeContext } from '../context/context.js';

/** The stickiness that an earlier boot may have promised; 0 if there is none or it is unreadable. */
export async function loadPromisedStickiness(storage: Storage): Promise<number> {
  return (await readRecord<number>(storage, stickinessKey)) ?? 0;
}

/**
 * Persists the stickiness that this node promises its leader, because leases depend on it. After a restart with a
 * shorter value, the old promise is honoured first. A longer value is promised only once it is durable.
 */
export class PromisedStickiness {
  private timer: Timer | null = null;
  private writing: Promise<void> = Promise.resolve();

  constructor(private readonly context: NodeContext) {}

  /** The option may have changed. */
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
