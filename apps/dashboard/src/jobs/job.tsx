import { attemptsText } from '@raft/kv/internal';
import type { VNode } from 'preact';
import { messageOf } from '../api.js';
import type { Changes } from '../changes.js';
import { useReads } from '../data/map.js';
import { duration, time, unknown } from '../format.js';
import { Dialog, Failure, Figures } from '../parts.js';
import { Refusal } from '../running.js';
import { checkJson, FormButton, FormDialog, numberIn } from './form.js';
import { actionsOf } from './job-actions.js';
import { completedOf, type Job, nameOf, type QueueRef, sendWithValue } from './requests.js';

export const attemptsOf = (job: Job): string => attemptsText(job, ' of ') ?? unknown;

const textOf = (job: Job | null): string => JSON.stringify(job === null ? {} : job.value, null, 2);

interface JobDialogProps {
  readonly queue: QueueRef;
  readonly id: string;
  readonly changes: Changes;
  onCopy(job: Job): void;
  onClose(): void;
}

export function JobDialog({ queue, id, changes, onCopy, onClose }: JobDialogProps): VNode {
  const { value: job, error } = useReads(async (read) => {
    // An id of the user's own may consist of digits too, and has precedence.
    for (const one of /^\d{1,15}$/.test(id) ? [id, id.padStart(16, '0')] : [id]) {
      const query = { type: 'queue', ...queue, id: one };
      const unfinished = await read<Job | null>({ ...query, read: 'job' });
      if (unfinished !== null) return unfinished;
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
      <div class="buttons end">
        {job && (
          // The page shows the confirmation and the result.
          <div class="buttons grow">{actionsOf(queue, job).map((change) => changes.button(change, onClose))}</div>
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
      {job.error !== undefined && (
        <section aria-label="Last error">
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
  return (
    <FormDialog
      title={`New job in ${nameOf(queue)}`}
      verb="Add"
      note={like?.group && `It joins the group ${like.group}.`}
      {...{ queue, onClose }}
      fields={{
        value: { label: 'Value, as JSON', type: 'json', initial: textOf(like) },
        id: { label: 'Custom id; nothing is added if it is in use' },
        delay: { label: 'Delay in seconds', type: 'number', min: 0 },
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
      }}
      run={async ({ value, id, delay, runAt, timeout, priority, attempts }) => {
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
          group: like?.group,
        };
        const pushed = await sendWithValue<{ id: string; duplicate: boolean }>(step, value);
        if (pushed.duplicate) throw new Refusal(`Nothing was added, because the queue has a job with the id ${id}.`);
        return `Job ${pushed.id} was added.`;
      }}
    />
  );
}
