import { flatKey } from '../../tree/flat-key.js';
import type { Job } from './job.js';
import { Sorted } from './sorted.js';

/**
 * The line of each group: its running job, and then by id its unfinished jobs and the dead letters that hold it up (its
 * *holders*). Keys begin with the JSON-quoted group, so a prefix search never matches a longer name.
 */
export class GroupIndex {
  readonly #lines = new Sorted<Job>();
  readonly holders = new Sorted<Job>();
  /** The number of waiting and delayed jobs that are behind a holder. */
  heldJobs = 0;

  /** The job of the group that runs, runs next, or holds it up. */
  headOf(group: string): Job | undefined {
    return this.#lines.firstWith(JSON.stringify(group));
  }

  /** The number of jobs behind this one; undefined if it is no holder. */
  heldBy(job: Job): number | undefined {
    const { group } = job.meta;
    if (group === undefined || this.holders.get(keyOf(job, group)) === undefined) return undefined;
    return this.#countBehind(job, group);
  }

  place(job: Job, group: string, isPresent: boolean): void {
    const key = keyOf(job, group);
    this.heldJobs -= this.#heldIn(group);
    this.#lines.toggle(key, job, isPresent);
    if (job.state === 'dead') this.holders.toggle(key, job, isPresent);
    this.heldJobs += this.#heldIn(group);
  }

  #heldIn(group: string): number {
    const first = this.holders.size === 0 ? undefined : this.holders.firstWith(JSON.stringify(group));
    return first === undefined ? 0 : this.#countBehind(first, group);
  }

  #countBehind(holder: Job, group: string): number {
    const start = keyOf(holder, group);
    const end = `${JSON.stringify(group)}2`;
    return this.#lines.countBetween(start, end) - this.holders.countBetween(start, end);
  }
}

function keyOf(job: Job, group: string): string {
  const isRunning = job.state === 'active' || job.isAborting;
  return flatKey(JSON.stringify(group) + (isRunning ? 0 : 1), job.id);
}
