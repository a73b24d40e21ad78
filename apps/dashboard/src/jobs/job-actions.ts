import { isJobId } from '@raft/kv/internal';
import type { Change } from '../changes.js';
import { act, type Job, keysOf, type QueueRef } from './requests.js';

const outcomes = { retry: 'is waiting for a worker', cancel: 'was cancelled', remove: 'was removed' };

function changeOfJob(queue: QueueRef, job: Job, action: keyof typeof outcomes, label: string): Change {
  const { id, state, dedupeKey } = job;
  return {
    label,
    subject: `job ${id}`,
    writes: keysOf(queue),
    ...(action === 'cancel' && { decline: 'Keep the job' }),
    ...(action !== 'retry' && {
      warning: `The job is deleted for good.${action === 'cancel' ? ' If it is running, the signal of its handler aborts.' : ''}`,
    }),
    async run() {
      if ((await act(queue, { action, id })).ok) return `Job ${id} ${outcomes[action]}.`;
      if (action === 'retry' && state === 'dead' && dedupeKey !== undefined) {
        return `Job ${id} was not retried: another job has its deduplication key ${dedupeKey}, or it is no longer dead.`;
      }
      return `Job ${id} has moved on meanwhile. Nothing was changed.`;
    },
  };
}

/** What can be done with a job in its state. An unfinished job is cancelled, and a finished one is removed. */
export function actionsOf(queue: QueueRef, job: Job): Change[] {
  const cancel = changeOfJob(queue, job, 'cancel', 'Cancel');
  const remove = changeOfJob(queue, job, 'remove', 'Remove');
  if (job.state === 'dead') return [changeOfJob(queue, job, 'retry', 'Retry'), remove];
  if (job.state === 'delayed') return [changeOfJob(queue, job, 'retry', 'Run now'), cancel];
  if (job.state !== 'completed') return [cancel];
  return isJobId(job.id) ? [] : [remove];
}
