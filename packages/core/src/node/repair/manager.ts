import { RaftError } from '@raft/base';
import type { ContextWith } from '../shared/shared-parts.js';
import type { Snapshots } from '../snapshots/snapshots.js';
import { LogRepair } from './log-repair.js';
import { PeerFetch } from './peer-fetch.js';
import { Scrubber } from './scrubber.js';
import { TailRepair, type TailRepairParts } from './tail-repair.js';

export interface RepairManagerParts
  extends TailRepairParts,
    ContextWith<'durable' | 'peerRpc' | 'capabilities' | 'applied'> {
  snapshots(): Snapshots;
}

/** The delay before a failed repair is retried. The node does not take part in consensus meanwhile. */
const retryAfterMs = 1_000;

/** Keeps the stored log and snapshot intact while the node runs. */
export class RepairManager {
  /** The log reader, which repairs as it reads. */
  readonly log: LogRepair;
  private readonly scrubber: Scrubber;
  private readonly lost: TailRepair;
  private stopped = false;
  private resume = (): void => {};

  constructor(private readonly parts: RepairManagerParts) {
    const others = new PeerFetch(parts);
    this.log = new LogRepair({ ...parts, cover: (index) => this.cover(index) }, others);
    this.lost = new TailRepair(parts, others);
    this.scrubber = new Scrubber({ ...parts, log: this.log });
  }

  start(): void {
    this.scrubber.start();
    this.lost.start();
  }

  async stop(): Promise<void> {
    this.stopped = true;
    this.resume();
    this.lost.stop();
    await Promise.all([this.scrubber.stop(), this.log.stop()]);
  }

  /**
   * Waits before a failed snapshot is retried, and rethrows any other error. No peer has the corrupt entries, so only a
   * snapshot can replace them.
   */
  private afterFailure(error: unknown): Promise<number> {
    if (this.stopped || !(error instanceof RaftError) || error.code !== 'RAFT_SNAPSHOT_FAILED') throw error;
    return new Promise((resolve) => {
      this.resume = () => resolve(0);
      this.parts.clock.setTimer(this.resume, retryAfterMs);
    });
  }

  /** Replaces the log up to `index` by a snapshot. False if not all of it is applied. */
  private async cover(index: number): Promise<boolean> {
    const { applied, replica, driver } = this.parts;
    if (applied.current < index) return false;
    const { snapshotter } = this.parts.snapshots();
    // A snapshot that was already in progress may not reach `index`.
    for (let taken = 0; taken < index;) {
      taken = await snapshotter.take().then(
        (result) => result.index,
        (error: unknown) => this.afterFailure(error),
      );
    }
    driver.input(() => replica.compact(index));
    return true;
  }
}
