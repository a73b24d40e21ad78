import { RaftError } from '@raft/base';
import { restoredIndexKey } from '../../disk/keys.js';
import { readRecord } from '../../disk/record.js';
import { FeatureLevel } from '../../log/feature-level.js';
import type { Applier } from '../apply/applier.js';
import { SnapshotMethodError } from '../apply/machine-errors.js';
import type { ContextWith } from '../shared/shared-parts.js';
import { receivedKey } from './receiver.js';
import type { Snapshotter } from './snapshotter.js';

export interface IndexJumpParts extends ContextWith<'driver' | 'applied' | 'capabilities'> {
  readonly applier: Pick<Applier<unknown, unknown, unknown, unknown>, 'capture' | 'holdForRestore'>;
  readonly snapshotter: Pick<Snapshotter, 'busy' | 'exclusive' | 'writeChunks'>;
}

/**
 * After a restore or recovery, moves the log to an index above any that the lost cluster used (see
 * `consensus/rules/index-jump.ts`). One atomic write installs a snapshot at that index, so an interrupted jump is
 * repeated at the next start.
 */
export class IndexJump {
  private running: Promise<void> | null = null;
  private stopped = false;

  constructor(private readonly parts: IndexJumpParts) {}

  /**
   * Advances a pending jump: first commits the log inherited from the lost cluster, then writes the snapshot once that
   * log is applied. Call it on every tick.
   */
  poll(): void {
    const { replica, driver, applied, snapshotter } = this.parts;
    // A recovered node is not admitted while it checks whether a peer was recovered too.
    if (this.running !== null || this.stopped || !replica.admitted || replica.pendingJump === 0) return;
    if (replica.commit < replica.log.lastIndex) driver.input(() => replica.commitInherited());
    else if (applied.current === replica.commit && !snapshotter.busy) {
      const jump = (): Promise<void> => this.jump(replica.pendingJump).catch((error: unknown) => this.fail(error));
      // A backup must wait, because a state machine need not serve two snapshots at once.
      this.running = snapshotter.exclusive(jump, 'snapshot');
    }
  }

  async stop(): Promise<void> {
    this.stopped = true;
    await this.running;
  }

  private async jump(index: number): Promise<void> {
    const { replica, driver, clock, applier, snapshotter, capabilities, logger, storage, options } = this.parts;
    capabilities.use(FeatureLevel.indexJump);
    // Every other member gets this snapshot, so all have the change, whatever their release.
    if ((await readRecord<number>(storage, restoredIndexKey)) === index) options.hooks.onRewind?.();
    const capture = (await applier.capture(() => true))!;
    const { term, clusterTime } = capture;
    const written = await snapshotter.writeChunks(receivedKey({ index, term }), capture);
    const { configuration } = replica;
    const position = { index, term, configuration, configurationIndex: index, clusterTime };
    driver.input(() => {
      replica.jump({ ...position, ...written, created: clock.wallNow() }, driver.time());
      applier.holdForRestore();
    });
    logger.info({ from: capture.index, to: index }, 'the log continues above every index of the lost cluster');
  }

  private fail(error: unknown): void {
    if (this.stopped) return;
    const what = `the first snapshot of the restored or recovered cluster failed: ${RaftError.from(error).message}`;
    const cause = SnapshotMethodError.original(error);
    const next =
      'Nothing was lost. Free disk space, or fix how the state machine writes its snapshot, and start the node again';
    this.parts.onFailure(new RaftError('RAFT_SNAPSHOT_FAILED', `${what}. ${next}`, { cause, fatal: true }));
  }
}
