import { type ValueFolder, valueFolders } from './layout.js';
import { isCount, type Meta, noMeta } from './records.js';
import type { KvJobState } from './types.js';

/** The in-memory state of one job, derived from its keys. */
export class Job {
  /**
   * A bit mask of the directories that hold the job's value: bit `i` stands for `valueFolders[i]`. 0 if it has no
   * value.
   */
  folders = 0;
  claim: 'none' | 'held' | 'delay' = 'none';
  /**
   * Identifies the job's latest delivery to a worker. It is the version of the key `attempts/ID`, or 0 before the
   * first.
   */
  token = 0;
  meta: Meta = noMeta;
  hasProgress = false;
  /** Undefined if the job's value is deleted, and only keys such as `meta/ID` remain. */
  state: KvJobState | undefined;
  /** `sideBytes` is the size of the job's keys other than its value, and `cost` and `usedCost` are defined in `cost.ts`. */
  sideBytes = 0;
  cost = 0;
  usedCost = 0;

  constructor(readonly id: string) {}

  get folder(): ValueFolder | undefined {
    return valueFolders[31 - Math.clz32(this.folders & -this.folders)];
  }

  /** Whether the job waits for room in the map: see `parking.ts`. */
  get isParked(): boolean {
    return this.folder === 'delayed' && isCount(this.meta.parkedAt);
  }

  /** Whether the job was removed while its handler ran. It blocks its group until that delivery ends. */
  get isAborting(): boolean {
    return this.folders === 0 && this.claim === 'held' && this.meta.event === 'removed';
  }
}
