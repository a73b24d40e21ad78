import type { Replica } from '../../consensus/replica.js';
import type { Clock } from '../../contracts/clock.js';
import { RaftError } from '../../contracts/errors.js';
import type { Logger } from '../../contracts/logger.js';
import type { Storage } from '../../contracts/storage.js';
import type { DurableLog } from '../../disk/durable-log.js';
import type { Capabilities } from '../limits/capabilities.js';
import type { AppliedIndex } from '../loop/applied-index.js';
import type { Driver } from '../loop/driver.js';
import type { PeerRpc } from '../loop/peer-rpc.js';
import type { Snapshots } from '../snapshots/manager.js';
import { LogRepair } from './log-repair.js';
import { OthersEntries } from './peer-fetch.js';
import { Scrubber } from './scrubber.js';
import { LostEntries } from './tail-repair.js';

export interface RepairManagerParts {
  readonly options: {
    readonly storage: Storage;
    readonly logger: Logger;
    readonly heartbeatIntervalMs: number;
    readonly electionTimeoutMinMs: number;
    readonly scrubBytesPerSecond: number;
  };
  readonly replica: Replica;
  readonly driver: Driver;
  readonly durable: DurableLog;
  readonly peerRpc: PeerRpc;
  readonly capabilities: Pick<Capabilities, 'limit'>;
  readonly clock: Clock;
  readonly applied: AppliedIndex;
  snapshots(): Snapshots;
  onFailure(error: unknown): void;
}

/** Until then the node takes no part. */
const retryAfterMs = 1_000;

/** Keeps what is on the disk whole while the node runs. */
export class RepairManager {
  /** The log, for those who read it. */
  readonly log: LogRepair;
  private readonly scrubber: Scrubber;
  private readonly lost: LostEntries;
  private stopped = false;
  private goOn = (): void => {};

  constructor(private readonly parts: RepairManagerParts) {
    const others = new OthersEntries(parts);
    this.log = new LogRepair({ ...parts, cover: (index) => this.cover(index) }, others);
    this.lost = new LostEntries(parts, others);
    this.scrubber = new Scrubber({ ...parts, log: this.log });
  }

  start(): void {
    this.scrubber.start();
    this.lost.start();
  }

  async stop(): Promise<void> {
    this.stopped = true;
    this.goOn();
    this.lost.stop();
    await Promise.all([this.scrubber.stop(), this.log.stop()]);
  }

  /** Nobody else has these entries, and the state machine may be able to write its state the next time. */
  private afterFailure(error: unknown): Promise<number> {
    if (this.stopped || !(error instanceof RaftError) || error.code !== 'RAFT_SNAPSHOT_FAILED') throw error;
    return new Promise((resolve) => {
      this.goOn = () => resolve(0);
      this.parts.clock.setTimer(this.goOn, retryAfterMs);
    });
  }

  /** Has a snapshot take the place of the log up to `index`; false when not all of that is applied. */
  private async cover(index: number): Promise<boolean> {
    const { applied, replica, driver } = this.parts;
    if (applied.current < index) return false;
    const { snapshotter } = this.parts.snapshots();
    // One that was under way may not reach so far.
    for (let taken = 0; taken < index; ) {
      taken = await snapshotter.take().then(
        (result) => result.index,
        (error: unknown) => this.afterFailure(error),
      );
    }
    driver.input(() => replica.compact(index));
    return true;
  }
}
