import type { Rng } from '../engine/random.js';
import { DiskImage, type DiskOp } from './image.js';
import { LogImage, type LogWatcher } from './log-image.js';
import { nameOf } from './names.js';

/** A batch that was issued but is not known to be durable. */
export interface PendingBatch {
  readonly ops: readonly DiskOp[];
}

/** A record that has become unreadable. */
export interface Rotten {
  readonly key: string;
  readonly value: Buffer;
  readonly name: string;
}

export interface DiskCopy {
  readonly image: DiskImage;
  readonly log: LogImage;
}

/** What a power cut left of the batches that were not synced. */
export interface Losses {
  readonly kept: number;
  readonly lost: number;
}

/**
 * The disk of one node, which survives its crashes. Writes appear in `live` at once, and in `durable` after a sync. A
 * crash reverts to `durable` plus a prefix of the later batches. Batches are atomic.
 */
export class Disk {
  /** Cached session results may have been lost here, so a retry may be told that. Snapshots pass this on. */
  hasLostAnswers = false;
  live = DiskImage.empty();
  liveLog = new LogImage();
  durableLog = new LogImage();
  /** Opened by a running process. */
  locked = false;
  /** The synced state of a persistent state machine. */
  application: unknown = null;
  private durable = DiskImage.empty();
  private pending: PendingBatch[] = [];

  constructor(private readonly watcher: LogWatcher) {}

  issue(ops: readonly DiskOp[]): PendingBatch {
    const batch = { ops };
    this.pending.push(batch);
    for (const op of ops) this.live.apply(op);
    this.liveLog.apply(ops, this.watcher);
    return batch;
  }

  /** A sync has made `batch`, and everything issued before it, durable. */
  synced(batch: PendingBatch): void {
    const at = this.pending.indexOf(batch);
    for (let i = 0; i <= at; i++) this.makeDurable(this.pending[i]!);
    if (at >= 0) this.pending = this.pending.slice(at + 1);
  }

  durably(key: string): Buffer | undefined {
    return this.durable.get(key);
  }

  /** The process or the machine is gone. */
  crash(rng: Rng): Losses {
    const { pending } = this;
    const draw = rng.next();
    const kept = draw < 0.4 ? 0 : draw < 0.6 ? pending.length : rng.int(0, pending.length);
    for (let i = 0; i < kept; i++) this.makeDurable(pending[i]!);
    this.pending = [];
    this.locked = false;
    if (kept < pending.length) {
      this.live = this.durable.copy();
      this.liveLog = this.durableLog.copy();
    }
    return { kept, lost: pending.length - kept };
  }

  /** Corrupts or drops one random record, of the wanted kind or of any. Only while the node is down. */
  damage(rng: Rng, wanted?: string): string {
    const { keys } = this.durable;
    if (keys.length === 0) return 'nothing left to damage';
    const kinds = [...new Set(keys.map((key) => key[0]))];
    const kind = wanted !== undefined && kinds.includes(wanted) ? wanted : rng.pick(kinds);
    const key = rng.pick(keys.filter((candidate) => candidate[0] === kind));
    const value = Buffer.from(this.durable.get(key)!);
    const draw = rng.next();
    if (draw < 0.25) this.durable.apply({ type: 'delete', key });
    else {
      if (draw < 0.5) value.fill(0);
      else value[rng.int(0, value.length - 1)]! ^= 1 << rng.int(0, 7);
      this.durable.apply({ type: 'set', key, value });
    }
    this.durableLog.lose(key);
    this.noteLoss(key);
    this.live = this.durable.copy();
    this.liveLog = this.durableLog.copy();
    return `a record ${draw < 0.25 ? 'lost' : draw < 0.5 ? 'zeroed' : 'flipped'}: ${nameOf(key)}`;
  }

  /** A record of the log or of a snapshot; undefined when there is none. */
  somethingKept(rng: Rng): string | undefined {
    const { live, durable } = this;
    const kind = rng.pick(['l', 'd']);
    const keys = durable.keys.filter((key) => key[0] === kind && live.get(key) === durable.get(key));
    return keys.length === 0 ? undefined : rng.pick(keys);
  }

  /** Flips a bit of a record while the node runs. Returns the corrupt record. */
  rot(key: string, rng: Rng): Rotten {
    const { live, durable } = this;
    const value = Buffer.from(durable.get(key)!);
    value[rng.int(0, value.length - 1)]! ^= 1 << rng.int(0, 7);
    for (const image of [live, durable]) image.apply({ type: 'set', key, value });
    for (const log of [this.liveLog, this.durableLog]) log.lose(key);
    this.noteLoss(key);
    return { key, value, name: nameOf(key) };
  }

  private noteLoss(key: string): void {
    // With a persistent state machine, only the snapshot holds the session results from before it.
    if (key[0] === 'o' || (this.application !== null && 'sd'.includes(key[0]!))) this.hasLostAnswers = true;
  }

  /** Copies the durable state, to be restored later as an old copy. */
  copy(): DiskCopy {
    return { image: this.durable.copy(), log: this.durableLog.copy() };
  }

  restore({ image, log }: DiskCopy): void {
    this.wipe();
    this.durable = image.copy();
    this.live = image.copy();
    this.durableLog = log.copy();
    this.liveLog = log.copy();
  }

  /** Everything is gone: an empty disk under the same name. */
  wipe(): void {
    this.durable = DiskImage.empty();
    this.live = DiskImage.empty();
    this.liveLog = new LogImage();
    this.durableLog = new LogImage();
    this.pending = [];
    this.locked = false;
    this.application = null;
  }

  private makeDurable({ ops }: PendingBatch): void {
    for (const op of ops) this.durable.apply(op);
    this.durableLog.apply(ops, null);
  }
}
