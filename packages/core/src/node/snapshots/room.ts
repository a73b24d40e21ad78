import type { DiskSpace } from '@raft/base';
import { having, sizeText } from '@raft/base/internal';
import { reserveOf } from '../limits/disk-reserve.js';
import type { ContextWith } from '../shared/shared-parts.js';

/**
 * Keeps the snapshots of a persistent state machine from using the disk's free-space reserve. Such a snapshot can be as
 * large as the disk, and a store does not give back space that it has allocated, so the node would reject writes
 * permanently.
 */
export class SnapshotRoom {
  /**
   * How many bytes the last failed snapshot wrote before the store had to grow. Retries stop at this size, because each
   * would otherwise take a little more of the reserve.
   */
  private fitted = Number.POSITIVE_INFINITY;

  constructor(
    private readonly parts: ContextWith<'disk'>,
    private readonly takesCheckpoints: boolean,
  ) {}

  /**
   * Estimates the size of the largest snapshot that fits. If the storage does not report `allocatedBytes`, it is
   * assumed to have `otherwise` bytes that it can reuse.
   */
  async estimate(otherwise: number): Promise<number> {
    const { storage, replica } = this.parts;
    const space = await this.measure();
    if (space === undefined) return Number.POSITIVE_INFINITY;
    const allocated = await having(storage, 'allocatedBytes')
      ?.allocatedBytes()
      .catch(() => undefined);
    const { sizes, snapshot } = replica.log;
    const reusable = allocated === undefined ? otherwise : allocated - sizes.bytes - (snapshot?.size ?? 0);
    return Math.max(this.noiseOf(space), space.freeBytes - this.floorOf(space)) + Math.max(0, reusable);
  }

  /** Throws if a snapshot of about `bytes` is known not to fit. */
  async require(bytes: number): Promise<void> {
    if (bytes > (await this.estimate(Number.POSITIVE_INFINITY))) throw noRoom(bytes);
  }

  /**
   * Returns a function to call before each chunk, which throws if the snapshot does not fit. Low disk space alone is
   * not enough for that, because the store may be reusing space that it has already allocated.
   */
  watch(): (written: number) => Promise<void> {
    let freeAtStart: number | undefined;
    return async (written) => {
      const space = await this.measure();
      if (space === undefined) return;
      freeAtStart ??= space.freeBytes;
      const noise = this.noiseOf(space);
      if (space.freeBytes >= this.floorOf(space) || written <= noise) return;
      if (freeAtStart - space.freeBytes > noise) this.fitted = written - 2 * noise;
      if (written > this.fitted) throw noRoom();
    };
  }

  /** A snapshot has succeeded, so the store has other space to reuse now. */
  reset(): void {
    this.fitted = Number.POSITIVE_INFINITY;
  }

  /**
   * The free space that a snapshot must leave on the disk, normally somewhat more than the reserve. A snapshot that
   * compacts the log of a low disk may use most of the reserve, because the reserve exists for that purpose.
   */
  private floorOf(space: DiskSpace): number {
    const { options, disk, replica } = this.parts;
    // The compaction began because the size of the last snapshot suggested that this one fits. If a failed attempt has
    // since shown that the state is much larger, the snapshot must not use the reserve.
    const hasOutgrown = Number.isFinite(this.fitted) && this.fitted > 2 * (replica.log.snapshot?.size ?? 0);
    // A node with checkpoints needs no copy of the state to compact its log, so its copies must leave more space for
    // writes.
    const reserves = this.takesCheckpoints ? 1.5 : 1.125;
    return (disk.isReclaiming && !hasOutgrown ? 0.25 : reserves) * reserveOf(space, options.diskReserveBytes);
  }

  /** The change of free space that other writes can cause, and that is therefore not attributed to the snapshot. */
  private noiseOf(space: DiskSpace): number {
    return reserveOf(space, this.parts.options.diskReserveBytes) / 16;
  }

  private async measure(): Promise<DiskSpace | undefined> {
    try {
      return await having(this.parts.storage, 'diskSpace')?.diskSpace();
    } catch {
      // The health check reports it.
      return undefined;
    }
  }
}

function noRoom(bytes?: number): Error {
  const size = bytes === undefined ? '' : ` (${sizeText(bytes)} at the last snapshot)`;
  const what = `the disk has no room for another copy of the state${size} beside its reserve`;
  return new Error(`${what}: free disk space, or shrink the state and request a snapshot`);
}
