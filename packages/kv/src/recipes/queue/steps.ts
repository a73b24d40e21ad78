/** The steps of a transaction that concern a queue. */

import { since } from '../../versions.js';
import { claim, waitAgain } from './claims.js';
import type { QueueEditor } from './editor.js';
import type { Job } from './job.js';
import { cancel, configure, remove, removeAll, retain, retry, retryAll } from './operations.js';
import type { QueueIndex } from './queue-index.js';
import { schedule, unschedule } from './schedules.js';
import type { Delivery, KvQueueAction, KvQueueResult } from './types.js';

/** `value` is the stored form of the step's value, and `place` its position in the transaction. */
export function runQueueStep(
  editor: QueueEditor,
  step: KvQueueAction,
  value: string | undefined,
  place: number,
): KvQueueResult {
  switch (step.action) {
    case 'claim':
      return claim(editor, step, place);
    case 'wait':
      return waitAgain(editor, step, place);
    case 'retry':
      return { ok: retry(editor, editor.queue.jobs.find(step.id)) !== undefined };
    case 'remove':
      return { ok: remove(editor, step.id) };
    case 'cancel':
      return { ok: cancel(editor, step.id) };
    case 'retryAll':
      return retryAll(editor, step);
    case 'removeAll':
      return removeAll(editor, step);
    case 'configure':
      return configure(editor, step);
    case 'retain':
      return retain(editor, step);
    case 'schedule':
      return schedule(editor, step, value!);
    case 'unschedule':
      return unschedule(editor, step.id);
    default:
      return runOnDelivery(editor, step, value, place);
  }
}

/**
 * Returns the job if this delivery may acknowledge it: the delivery is current, or it has timed out and no other worker
 * holds the job.
 */
export function acknowledgeable({ jobs }: QueueIndex, { id, token }: Delivery): Job | undefined {
  const job = jobs.get(id);
  if (job?.state === 'active') return job.token === token ? job : undefined;
  if (job?.state === undefined || job.claim !== 'none' || token > job.token) return undefined;
  const { ended = 0, group } = job.meta;
  // A grouped job must still be first in its group. Otherwise its effects would be applied out of order.
  return token > ended && (group === undefined || jobs.groups.headOf(group) === job) ? job : undefined;
}

function runOnDelivery(
  editor: QueueEditor,
  step: Extract<KvQueueAction, Delivery>,
  value: string | undefined,
  place: number,
): KvQueueResult {
  const job = acknowledgeable(editor.queue, step);
  if (job === undefined) {
    const removed = editor.queue.jobs.get(step.id);
    const isEnd = ['ack', 'fail', 'nack', 'release'].includes(step.action);
    if (isEnd && removed?.isAborting === true && removed.token === step.token) editor.erase(removed);
    return { ok: false };
  }
  const { rules, quota } = editor.host;
  if (step.action === 'ack') return rules.jobs.complete(editor, job, step, value);
  if (job.state !== 'active') return { ok: false };
  switch (step.action) {
    case 'extend': {
      const { text, bytes } = editor.get(`claims/${job.id}`)!;
      editor.meter.touch(bytes);
      editor.put(`claims/${job.id}`, text, editor.grant(step.ttlMs, place));
      break;
    }
    case 'excuse':
      editor.setMeta(job.id, {
        excused: step.token,
        isEarly: step.isEarly,
        ...(editor.store.version >= since.crashReports && { isCrash: step.isCrash }),
      });
      break;
    case 'progress':
      quota.openJobReserve(1 / 2);
      editor.put(`progress/${job.id}`, JSON.stringify({ id: job.meta.id, value: step.value }));
      break;
    default:
      rules.jobs.requeue(editor, job, step);
  }
  return { ok: true };
}
