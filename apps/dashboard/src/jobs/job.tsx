import { attemptsText, type KvJobTrace } from '@raft/kv/internal';
import type { VNode } from 'preact';
import { messageOf } from '../api.js';
import type { Changes } from '../changes.js';
import { type Entry, type Read, useReads } from '../data/map.js';
import { withValue } from '../data/txn.js';
import { counted, duration, time, unknown } from '../format.js';
import { Dialog, Failure, Figures } from '../parts.js';
import { Refusal } from '../refusal.js';
import { checkJson, FormButton, FormDialog, numberIn } from './form.js';
import { actionsOf } from './job-actions.js';
import { completedOf, type Job, nameOf, prefixOf, type QueueRef } from './requests.js';

export const attemptsOf = (job: Job): string => attemptsText(job, ' of ') ?? unknown;

const textOf = (job: Job | null): string => JSON.stringify(job === null ? {} : job.value, null, 2);

/** The one option that a job's listing lacks, and that a copy needs. */
async function backoffOf(read: Read, queue: QueueRef, id: string): Promise<unknown> {
  const { record } = await read<KvJobTrace>({ type: 'queue', read: 'trace', ...queue, id });
  const meta = await read<Entry | null>({ type: 'get', key: `${prefixOf(queue)}meta/${record}` });
  return Object(meta?.value).backoff;
}

interface JobDialogProps {
  readonly queue: QueueRef;
  readonly id: string;
  readonly changes: Changes;
  onCopy(job: Job): void;
  onClose(): void;
}

export function JobDialog({ queue, id, changes, onCopy, onClose }: JobDialogProps): VNode {
  const {
    value: job,
    error,
    shownAt,
  } = useReads(async (read): Promise<Job | null> => {
    // An id of the user's own may consist of digits too, and has precedence.
    for (const one of /^\d{1,15}$/.test(id) ? [id, id.padStart(16, '0')] : [id]) {
      const query = { type: 'queue', ...queue, id: one };
      const unfinished = await read<Job | null>({ ...query, read: 'job' });
      if (unfinished !== null) return { ...unfinished, backoff: await backoffOf(read, queue, one) };
      const record = await read<Job | null>({ ...query, read: 'completed' });
      if (record !== null) return completedOf(record);
    }
    return null;
  }, id);
  return (
    <Dialog title={`Job ${job?.id ?? id}`} onSubmit={async () => onClose()} onClose={onClose}>
      <Failure>{error !== undefined && `The job could not be read: ${messageOf(error)}.`}</Failure>
      {job === null && <p>The queue has no such job. Its record has expired, or it was removed, or never existed.</p>}
      {job && <JobDetails job={job} />}
      <footer>
        <div class="buttons end">
          {job && (
            // The page shows the confirmation and the result.
            <div class="buttons grow">
              {actionsOf(queue, job, shownAt).map((change) => changes.button(change, onClose))}
            </div>
          )}
          {job?.value !== undefined && job.encoding === undefined && (
            <FormButton queue={queue} onClick={() => onCopy(job)}>
              Copy to a new job
            </FormButton>
          )}
          <button type="submit" class="primary">
            Close
          </button>
        </div>
      </footer>
    </Dialog>
  );
}

function JobDetails({ job }: { readonly job: Job }): VNode {
  const value = job.value === undefined ? 'not kept' : textOf(job);
  const fields = Object.entries({
    State: job.state,
    Attempts: attemptsOf(job),
    Priority: job.priority,
    Pushed: time(job.pushedAt),
    Due: job.dueAt && time(job.dueAt),
    Failed: job.failedAt && time(job.failedAt),
    Finished: job.finishedAt && time(job.finishedAt),
    Stops: job.stops,
    Stalls: job.stalls,
    'Run timeout': job.runTimeoutMs && duration(job.runTimeoutMs),
    Schedule: job.schedule && `${job.schedule.id}, for ${time(job.schedule.tick)}`,
    Worker: job.worker,
    Group: job.group,
    'Deduplication key': job.dedupeKey,
  });
  return (
    <>
      <Figures values={Object.fromEntries(fields.filter(([, field]) => field !== undefined))} />
      {job.blockedBy !== undefined && (
        <p class="wrap">
          It waits for job {job.blockedBy}, because the jobs of the group {job.group} run one at a time.
        </p>
      )}
      {job.heldJobs !== undefined && (
        <p class="wrap">
          It holds up the group {job.group}, with {counted(job.heldJobs, 'job')} behind it, until it is retried or
          removed.
        </p>
      )}
      {job.error !== undefined && (
        // biome-ignore lint/a11y/noNoninteractiveTabindex: a region that scrolls must take the focus
        <section class="trace" aria-label="Last error" tabIndex={0}>
          <small>Last error</small>
          {job.error.split('\n').map((line, i) => (
            <div key={i} class={i === 0 ? 'wrap failure' : 'wrap muted'}>
              <code>{line}</code>
            </div>
          ))}
        </section>
      )}
      <label>
        {job.encoding ? 'Value, as base64' : 'Value'}
        <textarea readOnly rows={Math.min(8, value.split('\n').length + 1)} value={value} />
      </label>
      {Object.entries({ Progress: JSON.stringify(job.progress), Result: job.result }).map(
        ([label, text]) =>
          text !== undefined && (
            <label key={label}>
              {label}
              <textarea readOnly rows={4} value={text} />
            </label>
          ),
      )}
    </>
  );
}

interface NewJobProps {
  readonly queue: QueueRef;
  readonly like: Job | null;
  onClose(): void;
}

export function NewJobDialog({ queue, like, onClose }: NewJobProps): VNode {
  const kept = [
    ...(like?.group === undefined ? [] : [`It joins the group ${like.group}.`]),
    ...(like?.backoff === undefined ? [] : ['It has the backoff of the original.']),
  ];
  return (
    <FormDialog
      title={`New job in ${nameOf(queue)}`}
      verb="Add"
      note={kept.join(' ')}
      {...{ queue, onClose }}
      fields={{
        value: { label: 'Value, as JSON', type: 'json', initial: textOf(like) },
        id: { label: 'Custom id; nothing is added if it is in use' },
        delay: { label: 'Delay in seconds', type: 'number', min: 0, step: 'any' },
        runAt: { label: 'Or run at, in local time', type: 'datetime-local' },
        timeout: {
          label: 'Run timeout in seconds',
          type: 'number',
          min: 0.001,
          step: 'any',
          initial: like?.runTimeoutMs && like.runTimeoutMs / 1_000,
        },
        priority: { label: 'Priority; higher goes first', type: 'number', initial: like?.priority },
        attempts: { label: 'Attempts', type: 'number', min: 1, initial: like?.attempts },
        stalls: { label: 'Maximum stalls', type: 'number', min: 0, initial: like?.maxStalls },
        dedupeKey: { label: 'Deduplication key', initial: like?.dedupeKey },
      }}
      run={async ({ value, id, delay, runAt, timeout, priority, attempts, stalls, dedupeKey }, once) => {
        checkJson(value);
        if (Number(delay) > 0 && runAt !== '') throw new Refusal('Give either a delay or a time to run at.');
        const step = {
          type: 'push',
          ...queue,
          id: id || undefined,
          delayMs: numberIn(delay, 1_000) || undefined,
          runAt: Date.parse(runAt) || undefined,
          runTimeoutMs: numberIn(timeout, 1_000),
          priority: numberIn(priority) || undefined,
          attempts: numberIn(attempts),
          maxStalls: numberIn(stalls),
          dedupeKey: dedupeKey || undefined,
          group: like?.group,
          backoff: like?.backoff,
        };
        const { results } = await once.transact<{ id: string; duplicate: boolean }>({ then: [withValue(step, value)] });
        const pushed = results[0]!;
        if (!pushed.duplicate) return `Job ${pushed.id} was added.`;
        const cause =
          pushed.id === id ? `the queue has a job with the id ${id}` : `job ${pushed.id} has this deduplication key`;
        throw new Refusal(`Nothing was added, because ${cause}.`);
      }}
    />
  );
}
