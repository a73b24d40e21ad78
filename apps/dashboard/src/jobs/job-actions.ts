import { isJobId, type KvJobTrace } from '@raft/kv/internal';
import { query } from '../api.js';
import type { Change } from '../changes.js';
import type { Txn } from '../data/txn.js';
import { ifUnchanged, unchangedSince } from '../data/unchanged.js';
import { Refusal } from '../refusal.js';
import { type Job, keysOf, prefixOf, type QueueRef, stepOf } from './requests.js';

const outcomes = { retry: 'is waiting for a worker', cancel: 'was cancelled', remove: 'was removed' };

/** The key of a job's value or record. It is written whenever the job dies, is delayed, becomes due or completes. */
async function keyOf(queue: QueueRef, id: string): Promise<string> {
  const { key, record } = (await query<KvJobTrace>({ type: 'queue', read: 'trace', ...queue, id })).value;
  return key ?? `${prefixOf(queue)}results/${record}`;
}

/** What can be done with a job in its state. An unfinished job is cancelled, and a finished one is removed. */
export function actionsOf(queue: QueueRef, { id, state, dedupeKey, pushedAt }: Job, shownAt: number): Change[] {
  const movedOn = `Job ${id} has moved on meanwhile. Nothing was changed.`;
  const change = (action: keyof typeof outcomes, label: string): Change => ({
    label,
    subject: `job ${id}`,
    writes: keysOf(queue),
    ...(action === 'cancel' && { decline: 'Keep the job' }),
    ...(action !== 'retry' && {
      warning: `The job is deleted for good.${action === 'cancel' ? ' If it is running, the signal of its handler aborts.' : ''}`,
    }),
    async run() {
      const txnAt = async (index: number): Promise<Txn> => ({
        if: unchangedSince(index, await keyOf(queue, id)),
        then: [stepOf(queue, { action, id })],
      });
      // A failing job is delayed and due again faster than anyone can confirm. A custom id may be another job's by now.
      const ifStillUnfinished = async (): Promise<string | Txn> => {
        const { value: job, index } = await query<Job | null>({ type: 'queue', read: 'job', ...queue, id });
        return job !== null && job.pushedAt === pushedAt && job.state !== 'dead' ? txnAt(index) : movedOn;
      };
      const changed = action === 'cancel' ? ifStillUnfinished : movedOn;
      if ((await ifUnchanged<{ ok: boolean }>(await txnAt(shownAt), changed)).ok)
        return `Job ${id} ${outcomes[action]}.`;
      const hasTwin = action === 'retry' && state === 'dead' && dedupeKey !== undefined;
      throw new Refusal(
        hasTwin ? `Job ${id} was not retried: another job has its deduplication key ${dedupeKey}.` : movedOn,
      );
    },
  });
  const cancel = change('cancel', 'Cancel');
  const remove = change('remove', 'Remove');
  if (state === 'dead') return [change('retry', 'Retry'), remove];
  if (state === 'delayed') return [change('retry', 'Run now'), cancel];
  if (state !== 'completed') return [cancel];
  return isJobId(id) ? [] : [remove];
}
