/**
 * Job schedules that are stored in the map. The state machine itself pushes a job at each scheduled time (a tick), so a
 * schedule needs no client process, and costs no work between ticks.
 */
import { isDeepStrictEqual } from 'node:util';
import { dayMs, searchMs } from '../cron-ticks.js';
import { jobCostOf, valueCostOf } from './cost.js';
import type { QueueEditor } from './editor.js';
import { push } from './push.js';
import { type StoredSchedule, scheduleOf } from './records.js';
import { tickAfter } from './schedule-rule.js';
import type { Action, KvQueueResult } from './types.js';

/* These decide the results of commands, so they must be equal in every release that has application version 4. */
const retryWhenFullMs = 30_000;
/** Searching this many days for a tick counts as much work as visiting a key. */
const daysPerVisit = 8;
/** No tick is repeated if the leader's clock goes back by up to this much. A larger step corrects a wrong clock. */
const maxClockSkewMs = 3_600_000;

export function schedule(editor: QueueEditor, { id, rule, job }: Action<'schedule'>, value: string): KvQueueResult {
  const old = scheduleOf(editor.get(`schedules/${id}`));
  // Programs set their schedules at every start, which must not drop a tick that is due.
  const isDue =
    old !== undefined &&
    old.tick <= editor.date &&
    old.rule.timeZone === rule.timeZone &&
    isDeepStrictEqual(old.rule.fields, rule.fields);
  editor.put(`schedule-values/${id}`, value);
  if (isDue) editor.put(`schedules/${id}`, JSON.stringify({ ...old, rule, job }));
  else editor.meter.visit(plan(editor, id, { rule, job, ranAt: old?.ranAt ?? 0 }));
  return { ok: true };
}

export function unschedule(editor: QueueEditor, id: string): KvQueueResult {
  const ok = editor.get(`schedules/${id}`) !== undefined;
  editor.delete(`schedules/${id}`);
  editor.delete(`schedule-values/${id}`);
  return { ok };
}

/**
 * Pushes the job of a schedule that is due, and plans the first tick after now, so several missed ticks produce one
 * job. Returns the steps and bytes to count towards the log entry's maintenance limit.
 */
export function runSchedule(editor: QueueEditor, id: string): { readonly steps: number; readonly bytes: number } {
  const stored = scheduleOf(editor.get(`schedules/${id}`))!;
  const value = editor.get(`schedule-values/${id}`);
  // The schedule can come due before the date of its tick, if the leader's clock was set back or the schedule was
  // imported. Then only plan it again.
  if (value === undefined || editor.date < stored.tick) return { steps: plan(editor, id, stored), bytes: 0 };
  const meta = { ...stored.job, schedule: id, tick: stored.tick };
  const { keyCost } = editor.queue.jobs;
  const cost = valueCostOf(keyCost, value) + jobCostOf(keyCost, { folders: 1, sideBytes: 0, meta });
  if (!editor.host.quota.hasRoomForData(cost)) {
    editor.put(`schedules/${id}`, JSON.stringify({ ...stored, due: editor.keptUntil(retryWhenFullMs) }));
    return { steps: 1, bytes: 0 };
  }
  push(editor, meta, value.text);
  return { steps: plan(editor, id, { ...stored, ranAt: editor.date }), bytes: value.bytes };
}

/**
 * Stores the schedule with its next tick, or deletes it if there is none. Returns the cost of the search, in key
 * visits.
 */
function plan(editor: QueueEditor, id: string, { rule, job, ranAt }: Omit<StoredSchedule, 'due' | 'tick'>): number {
  const isClockBehind = editor.date < ranAt && ranAt - editor.date <= maxClockSkewMs;
  const tick = tickAfter(rule, isClockBehind ? ranAt : editor.date);
  const delayMs = Math.min(tick - editor.date, searchMs);
  if (tick === Number.POSITIVE_INFINITY) unschedule(editor, id);
  else editor.put(`schedules/${id}`, JSON.stringify({ due: editor.dueAfter(delayMs).due, tick, ranAt, rule, job }));
  return Math.ceil(delayMs / dayMs / daysPerVisit);
}
