/** How workers get jobs, and wait for them. */
import { maxJobsPerStep } from './checks.js';
import { paidBytes, waiterCostOf } from './cost.js';
import type { QueueEditor } from './editor.js';
import type { Job } from './job-index.js';
import { countInWindow } from './maintenance.js';
import { countOf, noMeta, progressOf, waiterOf } from './records.js';
import type { Action, KvClaimedJob, KvQueueResult, Liveness } from './types.js';
import { withoutUndefined, withValue } from './values.js';

/** A step takes no further job once their values have this size. It decides results, so it must never change. */
const bytesPerStep = 1024 * 1024;

/** How many jobs and bytes one step takes, so that it stays within the meter's limits, however low those are set. */
export function roomOf({ host }: QueueEditor): { readonly jobs: number; readonly bytes: number } {
  const { workLimits } = host.settings;
  return {
    jobs: Math.min(maxJobsPerStep, Math.floor(workLimits.maxKeysVisited / 16)),
    bytes: Math.min(bytesPerStep, workLimits.maxBytesTouched / 2),
  };
}

export function claim(editor: QueueEditor, step: Action<'claim'>, place: number): KvQueueResult {
  const { count, ttlMs, stalled } = step;
  const waiter = step.waiter ?? `${editor.moment.index}-${place}`;
  const { ready } = editor.queue.jobs;
  const room = roomOf(editor);
  const version = editor.store.level >= 4 && { version: editor.store.level };
  countInWindow(editor, 0);
  const most = Math.min(count, room.jobs, shareOf(editor, waiter));
  if (most === 0) return { jobs: [], waiter, ...wait(editor, { ...step, waiter }, place), ...version };
  const worker = editor.host.quota.keptOf('worker', step.worker, paidBytes.worker, most);
  const [lease, holder] = [editor.grant(ttlMs, place), JSON.stringify({ worker })];
  const jobs: KvClaimedJob[] = [];
  const isAlone = stalled === 'alone' && ready.first()![1].meta.hasStalled === true;
  let isStalledNext = false;
  for (let bytes = 0; jobs.length < (isAlone ? 1 : most) && bytes < room.bytes && ready.size > 0; ) {
    const job = ready.first()![1];
    const { id, meta } = job;
    isStalledNext = stalled !== undefined && !isAlone && meta.hasStalled === true;
    if (isStalledNext) break;
    const record = editor.get(`${job.folder}/${id}`)!;
    const attempt = job.token === 0 ? 1 : countOf(editor.get(`attempts/${id}`)) + 1;
    const size = record.bytes + (job.hasProgress ? editor.get(`progress/${id}`)!.bytes : 0);
    bytes += size;
    editor.meter.produce(size);
    editor.put(`claims/${id}`, meta.id === undefined ? holder : JSON.stringify({ worker, id: meta.id }), lease);
    editor.put(`attempts/${id}`, String(attempt));
    jobs.push(withValue({ id, attempt, ...detailsOf(editor, job) }, record));
  }
  countInWindow(editor, jobs.length);
  const rest = { ...step, waiter, count: isAlone || isStalledNext ? 0 : count - jobs.length };
  return { jobs, lease, waiter, ...wait(editor, rest, place), ...version, ...(isStalledNext && { isStalledNext }) };
}

/** The most jobs that this worker may take, so that the other idle workers get theirs. */
function shareOf(editor: QueueEditor, waiter: string): number {
  const { available, promised, asleep, awake } = editor.queue;
  const own = editor.get(`waiters/${waiter}`);
  const woken = own === undefined ? 0 : waiterOf(own).woken;
  const even = editor.host.rules.jobs.shareOf(available, asleep.size + awake + Number(own === undefined));
  // Leave the jobs that are reserved for other woken workers, but take at least one, because those workers may be dead.
  return Math.min(available, Math.max(even, woken), Math.max(1, available - promised + woken));
}

function detailsOf(editor: QueueEditor, { id, meta, hasProgress }: Job): object | undefined {
  if (meta === noMeta && !hasProgress) return undefined;
  const { group, runTimeoutMs, trace, schedule, tick } = meta;
  if (editor.store.level < 4) return withoutUndefined({ group });
  return withoutUndefined({
    ...{ group, ownId: meta.id, runTimeoutMs, trace },
    stalls: meta.hasStalled === true ? (meta.stalls ?? 1) : undefined,
    schedule: schedule === undefined ? undefined : { id: schedule, tick: tick ?? 0 },
    lastProgress: hasProgress ? progressOf(editor.get(`progress/${id}`)) : undefined,
  });
}

/**
 * Puts the waiter at the end of the line. Returns `woken: true` if a job is already available, so the worker can claim
 * without opening a watch.
 */
function wait(editor: QueueEditor, step: Omit<Action<'wait'>, 'action'>, place: number): KvQueueResult {
  const { queue } = editor;
  const { waiter, count } = step;
  if (count === 0) {
    editor.delete(`waiters/${waiter}`);
    return { woken: false };
  }
  // Without room for the waiter's key, make the worker claim again. Writing the key would fail the whole command,
  // including its claims and acknowledgements.
  const hasRoom = editor.host.quota.hasRoomForWaiter(waiterCostOf(queue.jobs.keyCost, waiter));
  if (!hasRoom && editor.store.hasPendingChanges && editor.get(`waiters/${waiter}`) === undefined)
    return { woken: true };
  editor.put(`waiters/${waiter}`, `{"wants":${count}}`, leaseOf(editor, step, place));
  return { woken: queue.asleep.size === 1 && queue.available > queue.promised };
}

/**
 * Like `wait`, but a worker that was woken meanwhile keeps its reserved jobs. Otherwise a second worker would be woken
 * for them.
 */
export function waitAgain(editor: QueueEditor, step: Action<'wait'>, place: number): KvQueueResult {
  const own = step.count > 0 && editor.store.level >= 4 ? editor.get(`waiters/${step.waiter}`) : undefined;
  return own !== undefined && waiterOf(own).woken > 0 ? { woken: true } : wait(editor, step, place);
}

/**
 * The lease for a waiter's key. An unusable lease is replaced instead of failing the command, which may also
 * acknowledge jobs.
 */
function leaseOf(editor: QueueEditor, { lease, idleMs }: Liveness, place: number): string {
  const { leases } = editor.store;
  const isUsable =
    lease !== undefined &&
    leases.live(lease, editor.moment.clusterTime) !== undefined &&
    leases.countKeys(lease) < editor.host.settings.workLimits.maxKeysVisited / 2;
  if (isUsable) return lease;
  return idleMs === undefined ? '' : editor.grant(idleMs, place);
}
