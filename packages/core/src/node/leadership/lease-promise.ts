import type { Replica } from '../../consensus/replica.js';
import type { Clock, Timer } from '../../contracts/clock.js';
import type { Storage } from '../../contracts/storage.js';
import { stickinessKey } from '../../disk/keys.js';
import { encodeRecord, readWhole } from '../../disk/record.js';

export interface PromisedStickinessParts {
  readonly replica: Replica;
  readonly storage: Storage;
  readonly clock: Clock;
  onFailure(error: unknown): void;
}

/** What an earlier run of the node may have promised; 0 when there was none, or when it cannot be read. */
export async function loadPromisedStickiness(storage: Storage): Promise<number> {
  return (await readWhole<number>(storage, stickinessKey)) ?? 0;
}

/**
 * Remembers for how long this node promises its leader to help nobody else, because leases rest on it: a node that is
 * started again with a shorter time keeps the old promise first. A longer one is promised once it is on the disk.
 */
export class PromisedStickiness {
  private timer: Timer | null = null;
  private writing: Promise<void> = Promise.resolve();

  constructor(private readonly parts: PromisedStickinessParts) {}

  /** The option may have changed. */
  update(): void {
    const { replica, clock } = this.parts;
    const { leaderStickinessMs, promisedStickinessMs } = replica.options;
    this.timer?.cancel();
    if (leaderStickinessMs > promisedStickinessMs) this.write(leaderStickinessMs);
    // What was promised until now has to pass before less is remembered.
    if (leaderStickinessMs < promisedStickinessMs) {
      this.timer = clock.setTimer(() => this.write(leaderStickinessMs), promisedStickinessMs);
    }
  }

  async stop(): Promise<void> {
    this.timer?.cancel();
    await this.writing;
  }

  private write(stickinessMs: number): void {
    const { storage, replica, onFailure } = this.parts;
    this.writing = this.writing
      .then(() => storage.set(stickinessKey, encodeRecord(stickinessMs), { sync: true }))
      .then(() => replica.promiseStickiness(stickinessMs), onFailure);
  }
}
