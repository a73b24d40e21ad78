/** Automatic queue maintenance. It runs after each command that changes a queue's keys, and at wake-ups. */
import { maxOperations } from '../../checks/fields.js';
import type { Moment } from '../../engine/lease-times.js';
import { since } from '../../versions.js';
import { QueueEditor, type QueueHost } from './editor.js';
import { probe } from './parking.js';
import type { QueueIndex, Waiter } from './queue-index.js';
import type { Lapse } from './queues.js';
import { noRetention, waiterOf, workerOf } from './records.js';
import { runSchedule } from './schedules.js';

/** How long a woken worker has to claim. After that it is presumed dead, and other workers are woken. */
const answerWithinMs = 500;
/** How many workers are woken for each one that did not respond, so that a few rounds skip many dead workers. */
const wokenPerLapse = 4;
/**
 * How much maintenance one log entry may do: `steps` counts actions such as moving a job or waking a worker, and
 * `bytes` the job values that are copied. A later entry does the rest, so that the node is not blocked.
 */
const perEntry = { steps: 5_000, bytes: 16 * 1024 * 1024 };
const stepsPerTick = 8;
const maxWindowParts = 32;

class Maintenance {
  #steps = 0;
  #bytes = 0;
  #lease: string | undefined;
  readonly #host: QueueHost;
  readonly #moment: Moment;

  constructor(host: QueueHost, moment: Moment) {
    this.#host = host;
    this.#moment = moment;
  }

  get hasTime(): boolean {
    return this.#steps < perEntry.steps && this.#bytes < perEntry.bytes;
  }

  /** Deletes leftover keys, and wakes enough workers for the available jobs, but at least `extra` of them. */
  settle(queue: QueueIndex, extra = 0): void {
    const editor = new QueueEditor(this.#host, queue, this.#moment);
    const { orphans } = queue.jobs;
    for (; orphans.size > 0 && this.hasTime; this.#steps++) editor.erase(orphans.first()![1]);
    for (; queue.holderToSkip !== undefined && this.hasTime; this.#steps++) {
      editor.setMeta(queue.holderToSkip.id, { holdsGroup: undefined });
    }
    // Enforce the retention here too, so that a busy queue needs no wake-ups for it.
    if (queue.retention !== noRetention) this.#expire(editor);
    const { awake } = queue;
    for (let left = extra; queue.asleep.size > 0 && queue.available > 0 && this.hasTime; left--, this.#steps++) {
      const needed = queue.available - queue.promised;
      if (needed <= 0 && left <= 0) break;
      const share = this.#host.rules.jobs.shareOf(needed, queue.asleep.size + awake);
      this.#wake(editor, queue.asleep.first()![1], Math.min(needed, share));
    }
    const { waiterForSuspect } = queue;
    if (waiterForSuspect !== undefined && this.hasTime) this.#wake(editor, waiterForSuspect, 1);
  }

  /**
   * Wakes a waiter by rewriting its key, and reserves `jobs` for it. The key moves to a short lease, so a dead worker
   * loses its reservation after `answerWithinMs`.
   */
  #wake(editor: QueueEditor, { name, wants }: Waiter, jobs: number): void {
    this.#lease ??= editor.grant(answerWithinMs, maxOperations - 1);
    editor.put(`waiters/${name}`, JSON.stringify({ wants, woken: Math.max(1, Math.min(wants, jobs)) }), this.#lease);
  }

  runDue(queue: QueueIndex): void {
    const editor = new QueueEditor(this.#host, queue, this.#moment);
    const { jobs } = queue;
    const now = this.#host.store.clock.at(this.#moment.clusterTime);
    this.#steps++;
    if (queue.windowOpens <= now) countInWindow(editor, 0);
    for (; jobs.nextDue <= now && this.hasTime; this.#steps++) {
      this.#bytes += editor.makeDue(jobs.byState.delayed.first()![1]);
    }
    for (; jobs.nextProbe <= now && this.hasTime; this.#steps++) this.#bytes += probe(editor);
    while (queue.nextTick <= now && this.hasTime) {
      const { steps, bytes } = runSchedule(editor, queue.schedules.first()![1].id);
      this.#steps += stepsPerTick + steps;
      this.#bytes += bytes;
    }
    this.#expire(editor);
    this.settle(queue);
  }

  #expire(editor: QueueEditor): void {
    while (this.hasTime && this.#host.rules.jobs.expire(editor)) this.#steps++;
  }
}

/**
 * Runs maintenance just before a command commits. No limit can reject it. `sequence` is `store.sequence` from before
 * the command.
 */
export function settleQueues(host: QueueHost, moment: Moment, sequence: number): void {
  const { store, queues } = host;
  host.rules.jobs.evictResults(host, moment);
  if (queues.touched.size === 0 || store.version < since.queues) return;
  const maintenance = new Maintenance(host, moment);
  for (const queue of queues.touched) maintenance.settle(queue);
  if (store.sequence > sequence) queues.dates.note(sequence + 1, store.sequence, moment.wallTime ?? 0);
}

/** Handles the claims and waiters whose leases have expired, and then runs the other queue work that is due. */
export function wakeQueues(host: QueueHost, moment: Moment, lapses: readonly Lapse[]): void {
  const { store, queues } = host;
  const { sequence } = store;
  const maintenance = new Maintenance(host, moment);
  host.quota.begin();
  const unanswered = new Map<QueueIndex, number>();
  for (const lapse of lapses) {
    const { queue, path, record } = lapse;
    if (path.startsWith('claims/')) countTimeout(new QueueEditor(host, queue, moment), lapse);
    else if (path.startsWith('waiters/') && waiterOf(record).woken > 0) {
      unanswered.set(queue, (unanswered.get(queue) ?? 0) + 1);
    }
  }
  for (const queue of queues.touched) maintenance.settle(queue, wokenPerLapse * (unanswered.get(queue) ?? 0));
  const now = store.clock.at(moment.clusterTime);
  for (queues.flush(); maintenance.hasTime && (queues.earliest?.time ?? Infinity) <= now; queues.flush()) {
    maintenance.runDue(queues.open(queues.earliest!.queue.prefix));
  }
  host.rules.jobs.evictResults(host, moment);
  if (store.sequence > sequence) queues.dates.note(sequence + 1, store.sequence, moment.wallTime ?? 0);
}

function countTimeout(editor: QueueEditor, { path, record }: Lapse): void {
  const job = editor.queue.jobs.get(path.slice('claims/'.length));
  if (job?.state !== 'waiting' || record.text === 'false') return;
  // A program of application version 2 knows no dead letters, so its jobs are repeated until it acknowledges them.
  if (!record.text.startsWith('{') && job.meta.attempts === undefined) return;
  editor.host.rules.jobs.stall(
    editor,
    job,
    `the worker ${workerOf(record) ?? 'that had it'} did not acknowledge the job in time`,
  );
}

/**
 * Updates the sliding window of the queue's rate limit: drops the claims that have left it, and adds `claims` new ones.
 * To bound its size, claims that are close in time are merged into one `[time, count]` pair. The pair has the time of
 * its latest claim, so merging can only make the limit stricter.
 */
export function countInWindow(editor: QueueEditor, claims: number): void {
  const { settings, window } = editor.queue;
  if (settings.rate === null) return;
  const { windowMs } = settings.rate;
  const { clock } = editor.store;
  const now = claims > 0 ? clock.startDelay(editor.moment.clusterTime) : clock.at(editor.moment.clusterTime);
  const parts = window.filter(([time]) => time + windowMs > now);
  if (claims === 0 && parts.length === window.length) return;
  const partOf = (time: number): number => Math.floor((time * maxWindowParts) / windowMs);
  if (claims > 0) {
    const time = Math.ceil(now);
    const isShared =
      parts.length > 0 && (partOf(parts.at(-1)![0]) === partOf(time) || parts.length > 2 * maxWindowParts);
    parts.push([time, claims + (isShared ? parts.pop()![1] : 0)]);
  }
  if (parts.length > 0) editor.put('window', JSON.stringify(parts));
  else editor.delete('window');
}
