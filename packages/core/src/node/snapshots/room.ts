import type { DiskSpace } from '../../contracts/storage.js';
import { reserveOf } from '../limits/disk-reserve.js';
import type { ContextWith } from '../shared/shared-parts.js';

/**
 * Keeps the snapshots of a persistent state machine out of the disk's reserve. They can be as large as the disk, and a
 * store keeps the space that it has once taken, so writes would be rejected for good.
 */
export class SnapshotRoom {
  /** What the last failed snapshot wrote before the store had to grow. Without it, each retry would take a little more. */
  private fitted = Number.POSITIVE_INFINITY;

  constructor(
    private readonly parts: ContextWith<'disk'>,
    private readonly takesCheckpoints: boolean,
  ) {}

  /** Estimates the largest snapshot that fits. Without `Storage.allocatedBytes`, the store is taken to reuse `otherwise`. */
  async estimate(otherwise: number): Promise<number> {
    const { storage, replica } = this.parts;
    const space = await this.measure();
    if (space === undefined) return Number.POSITIVE_INFINITY;
    const allocated = await storage.allocatedBytes?.().catch(() => undefined);
    const { sizes, snapshot } = replica.log;
    const reusable = allocated === undefined ? otherwise : allocated - sizes.bytes - (snapshot?.size ?? 0);
    return Math.max(this.noiseOf(space), space.freeBytes - this.floorOf(space)) + Math.max(0, reusable);
  }

  /** Throws if a snapshot of about `bytes` is known not to fit. */
  async require(bytes: number): Promise<void> {
    if (bytes > (await this.estimate(Number.POSITIVE_INFINITY))) throw noRoom(bytes);
  }

  /** Returns the check to call before each chunk. A low disk alone does not fail it, since the store may be reusing space. */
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

  /** The free space to leave. The reserve is there for the compaction of a low disk, so that may use most of it. */
  private floorOf(space: DiskSpace): number {
    const { options, disk, replica } = this.parts;
    // The compaction has judged by the last snapshot that this one fits. A failed one may have shown a much larger state.
    const hasOutgrown = Number.isFinite(this.fitted) && this.fitted > 2 * (replica.log.snapshot?.size ?? 0);
    // With checkpoints, the log is compacted without a copy, so a copy leaves more room for writes.
    const reserves = this.takesCheckpoints ? 1.5 : 1.125;
    return (disk.isReclaiming && !hasOutgrown ? 0.25 : reserves) * reserveOf(space, options.diskReserveBytes);
  }

  /** The free space varies by this much with other writes. */
  private noiseOf(space: DiskSpace): number {
    return reserveOf(space, this.parts.options.diskReserveBytes) / 16;
  }

  private async measure(): Promise<DiskSpace | undefined> {
    try {
      return await this.parts.storage.diskSpace?.();
    } catch {
      // The health check reports it.
      return undefined;
    }
  }
}

function noRoom(bytes?: number): Error {
  const size = bytes === undefined ? '' : ` (${Math.ceil(bytes / 1024 ** 2)} MiB at the last snapshot)`;
  const what = `the disk has no room for another copy of the state${size} beside its reserve`;
  return new Error(`${what}: free disk space, or shrink the state and request a snapshot`);
}
