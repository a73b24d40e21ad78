import { type DiskSpace, RaftError } from '@raft/base';
import { having, isMethod, RecentErrors, sizeText } from '@raft/base/internal';
import type { NodeContext } from '../context/context.js';
import { quorumLack, statusOf } from '../loop/failure-detector.js';

export interface DiskReserveParts extends NodeContext {
  /** Whether the member has said that its own disk is below its reserve. */
  isPeerLow(id: string): boolean;
  /** This node's disk has fallen below its reserve, or has room again. */
  onChange(): void;
  /** Takes a snapshot, and drops the whole log before it. */
  compactLog(): Promise<void>;
  transferTo(id: string): void;
}

const pollEveryMs = 1_000;
/** The assumed write amplification, in bytes of disk per byte of log: stores initially write each entry twice. */
const amplification = 2;
/** The minimum time between two compactions that free disk space, since a compaction blocks the storage. */
const reclaimEveryMs = 10_000;
const MiB = 1024 * 1024;
const firstMeasureBytes = MiB / 4;

/** The effective reserve: at most a quarter of the disk, so that a small disk stays usable. */
export function reserveOf({ totalBytes }: DiskSpace, diskReserveBytes: number): number {
  return Math.min(diskReserveBytes, Math.floor(totalBytes / 4));
}

/**
 * Keeps writes from filling a disk, so that there is always room for elections, membership changes and compaction.
 *
 * A node below its reserve rejects commands. A leader below it transfers leadership. A follower below it still receives
 * entries, which can fill its disk. So the leader rejects commands unless the voters with enough space form a quorum.
 */
export class DiskReserve {
  isLow = false;
  /** The last measurement. */
  space: DiskSpace | null = null;
  /**
   * `headroom` is the number of free bytes above the reserve at the last measurement. Since then, `written` bytes of
   * log have reached the disk, and `admitted` bytes of commands were accepted.
   */
  private headroom = Number.POSITIVE_INFINITY;
  private written = 0;
  private admitted = 0;
  /** The bytes written before the last poll of free space, and the further bytes that trigger an early poll. */
  private writtenEarlier = 0;
  private measureAfter = firstMeasureBytes;
  private polledAt = Number.NEGATIVE_INFINITY;
  private polling: Promise<void> | null = null;
  /** On the leader: the voters that are low on disk space, if the remaining voters are not a quorum. */
  private blocking: readonly string[] = [];
  private reclaiming: Promise<void> | null = null;
  private reclaimAt = Number.NEGATIVE_INFINITY;
  private transferAt = Number.NEGATIVE_INFINITY;
  private stopped = false;
  private readonly rejections: RecentErrors;

  constructor(private readonly parts: DiskReserveParts) {
    this.rejections = new RecentErrors(parts.clock);
  }

  /** Why commands are rejected, in words for `why()`; null when they are not. */
  get why(): string | null {
    const next = 'free disk space there, and writes resume automatically';
    if (this.isLow) return `rejects writes, because ${this.described} (diskReserveBytes): ${next}`;
    if (this.blocking.length === 0) return null;
    return `rejects writes, because the disk of ${this.blocking.join(', ')} is below its free-space reserve: ${next}`;
  }

  /** Whether the log is being compacted because the disk is low. */
  get isReclaiming(): boolean {
    return this.reclaiming !== null;
  }

  /** Admits commands of this size, or returns the error for their callers. */
  admit(bytes: number): RaftError | null {
    if (this.space === null && this.blocking.length === 0) return null;
    const needed = amplification * (Math.max(this.written, this.admitted) + bytes);
    if (needed > this.headroom / 2) this.measure();
    if (!this.isLow && this.blocking.length === 0 && needed <= this.headroom) {
      this.admitted += bytes;
      return null;
    }
    return this.rejections.of(this.blocking.join(), () => this.rejection());
  }

  private rejection(): RaftError {
    const why = this.why ?? `rejects the command, because it would use up the free-space reserve: ${this.described}`;
    const { id } = this.parts.replica;
    const details = {
      reason: 'diskSpace',
      members: this.blocking.length > 0 ? this.blocking : [id],
      retryAfterMs: pollEveryMs,
    };
    return new RaftError('RAFT_STORAGE_UNAVAILABLE', `node ${id} ${why}. Nothing was written`, { details });
  }

  /** Bytes of the log have reached the disk. */
  wrote(bytes: number): void {
    this.written += bytes;
    if (this.written > this.measureAfter) this.measure();
  }

  /**
   * Measures the free space when that is due, and reacts to a low disk by compacting, rejecting writes or transferring
   * leadership. Called about once per heartbeat interval.
   */
  poll(now: number): void {
    if (now - this.polledAt >= pollEveryMs) {
      this.polledAt = now;
      this.measure();
    }
    if (this.isLow || this.headroom < this.reserve / 8) this.reclaim(now);
    this.review(now);
  }

  /** On the leader: rejects commands or transfers leadership if disks are below their reserve. */
  review(now: number): void {
    const { replica, options, isPeerLow, transferTo } = this.parts;
    const low = replica.leadership === null ? [] : replica.others().filter(isPeerLow);
    replica.avoidAsLeaders(low);
    if (low.length === 0 && !this.isLow && this.blocking.length === 0) return;
    const isUsable = (id: string): boolean => !low.includes(id) && statusOf(replica, id, now) === 'active';
    const hasQuorum = quorumLack(replica.configuration, isUsable) === null;
    this.blocking = hasQuorum ? [] : low.filter((id) => replica.isVoter(id));
    if (!this.isLow || replica.leadership === null || now < this.transferAt) return;
    // Just after an election every peer counts as active, even a former leader that has crashed. So a transfer target
    // must also have acknowledged an entry, which proves that it is running.
    const { progress } = replica.leadership;
    const isTarget = (id: string): boolean => (progress.get(id)?.match ?? 0) > 0 && isUsable(id);
    if (quorumLack(replica.configuration, isTarget) !== null) return;
    this.transferAt = now + 2 * options.electionTimeoutMaxMs;
    transferTo(replica.configuration.voters.find(isTarget)!);
  }

  async stop(): Promise<void> {
    this.stopped = true;
    await this.reclaiming;
  }

  private get reserve(): number {
    return this.space === null ? 0 : reserveOf(this.space, this.parts.options.diskReserveBytes);
  }

  private get described(): string {
    return `its disk has ${sizeText(this.space?.freeBytes ?? 0)} free, and the reserve is ${sizeText(this.reserve)}`;
  }

  private measure(): void {
    const { storage } = this.parts;
    if (this.polling !== null || this.stopped || !isMethod(storage.diskSpace)) return;
    const { written } = this;
    this.polling = Promise.resolve()
      .then(() => storage.diskSpace!())
      .then((space) => this.measured(space, written))
      .catch((error: unknown) => {
        // An idle node writes nothing, so this is where it learns that its files were removed. The health check reports
        // any other error.
        if (error instanceof RaftError && error.details.removed === true) this.parts.onFailure(error);
      })
      .finally(() => {
        this.polling = null;
      });
  }

  private measured(space: DiskSpace, writtenBefore: number): void {
    const { logger, replica, onChange } = this.parts;
    if (this.stopped) return;
    this.space = space;
    const { reserve } = this;
    this.headroom = reserve === 0 ? Number.POSITIVE_INFINITY : space.freeBytes - reserve;
    this.written -= writtenBefore;
    this.writtenEarlier += writtenBefore;
    // A store resizes its ballast file (see `Ballast`) only when it is polled. A new store grows quickly, so poll
    // whenever it has grown by half.
    const growth = Math.max(firstMeasureBytes, this.writtenEarlier / 2);
    this.measureAfter = Math.min(growth, this.headroom / 2 / amplification);
    // Admitted bytes not yet on disk. A follower does not count them, because forwarded commands may never come back.
    const onItsWay = replica.leadership === null ? 0 : Math.max(0, this.admitted - writtenBefore);
    this.admitted = replica.writes.writing ? onItsWay : 0;
    if (this.isLow === this.headroom < 0) return;
    this.isLow = !this.isLow;
    const fields = { freeBytes: space.freeBytes, reserveBytes: reserve };
    if (this.isLow) logger.error(fields, `this node ${this.why}`);
    else logger.info(fields, 'the disk has free space again: this node accepts writes');
    onChange();
  }

  /** If the log is large enough and a snapshot fits, compacts the log and returns the space to the file system. */
  private reclaim(now: number): void {
    const { replica, storage, logger, compactLog } = this.parts;
    const { sizes, snapshot } = replica.log;
    if (this.reclaiming !== null || this.stopped || now < this.reclaimAt) return;
    this.reclaimAt = now + reclaimEveryMs;
    const snapshotBytes = snapshot?.size ?? 0;
    if (
      sizes.bytes < Math.max(this.reserve / 8, snapshotBytes) ||
      amplification * snapshotBytes > this.space!.freeBytes
    ) {
      return;
    }
    this.reclaiming = compactLog()
      .then(() => (this.stopped ? undefined : having(storage, 'compact')?.compact()))
      .catch((error: unknown) => {
        // Retry soon: a node that has just started has no state to take a snapshot of yet.
        if (error instanceof RaftError && error.code === 'RAFT_NO_LEADER') this.reclaimAt = now + pollEveryMs;
        else if (!this.stopped) logger.warn({ err: error }, 'compaction could not free disk space');
      })
      .finally(() => {
        this.reclaiming = null;
        this.measure();
      });
  }
}
