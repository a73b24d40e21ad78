import type { VNode } from 'preact';
import { useState } from 'preact/hooks';
import { messageOf } from '../api.js';
import type { Changes } from '../changes.js';
import { time } from '../format.js';
import { Dialog, Failure, Figures } from '../parts.js';
import { type Job, push, useQueues } from './requests.js';

export const attemptsOf = ({ attempt, attempts }: Job): string =>
  attempts === undefined ? String(attempt) : `${attempt} of ${attempts}`;

const textOf = (job: Job | null): string => JSON.stringify(job === null ? {} : job.value, null, 2);

interface JobDialogProps {
  readonly queue: string;
  readonly id: string;
  readonly canCopy: boolean;
  onCopy(job: Job): void;
  onClose(): void;
}

export function JobDialog({ queue, id, canCopy, onCopy, onClose }: JobDialogProps): VNode {
  const { value: job, error } = useQueues<Job | null>({ read: 'job', queue, id }, 0);
  return (
    <Dialog title={`Job ${id}`} onSubmit={async () => onClose()} onClose={onClose}>
      <Failure>{error !== undefined && `The job could not be read: ${messageOf(error)}.`}</Failure>
      {job === null && <p>The queue has no such job. It is finished, was removed, or never existed.</p>}
      {job && <JobDetails job={job} />}
      <div class="buttons end">
        {job && job.encoding === undefined && (
          <button type="button" disabled={!canCopy} onClick={() => onCopy(job)}>
            Copy to a new job
          </button>
        )}
        <button type="submit" class="primary">
          Close
        </button>
      </div>
    </Dialog>
  );
}

function JobDetails({ job }: { readonly job: Job }): VNode {
  const fields = Object.entries({
    State: job.state,
    Attempts: attemptsOf(job),
    Priority: job.priority,
    Pushed: time(job.pushedAt),
    Due: job.dueAt && time(job.dueAt),
    Failed: job.failedAt && time(job.failedAt),
    Worker: job.worker,
    Group: job.group,
    'Deduplication key': job.dedupeKey,
  });
  return (
    <>
      <Figures values={Object.fromEntries(fields.filter(([, value]) => value !== undefined))} />
      <label>
        {job.encoding ? 'Value, as base64' : 'Value'}
        <textarea readOnly rows={8} value={textOf(job)} />
      </label>
      {job.error !== undefined && (
        <label>
          Last error
          <textarea readOnly rows={6} value={job.error} />
        </label>
      )}
    </>
  );
}

interface NewJobProps {
  readonly queue: string;
  readonly like: Job | null;
  readonly changes: Changes;
  onClose(): void;
}

export function NewJobDialog({ queue, like, changes, onClose }: NewJobProps): VNode {
  const [text, setText] = useState(textOf(like));
  const [numbers, setNumbers] = useState({
    delay: '',
    priority: String(like?.priority ?? ''),
    attempts: String(like?.attempts ?? ''),
  });
  const [problem, setProblem] = useState('');
  const submit = async (): Promise<void> => {
    try {
      JSON.parse(text);
    } catch {
      return setProblem('The value must be JSON. Put text in double quotes.');
    }
    setProblem('');
    const [delay, priority, attempts] = Object.values(numbers).map((one) => Number(one) || undefined);
    const options = { delayMs: delay && delay * 1_000, priority, attempts, group: like?.group };
    if (await changes.perform(async () => `Job ${await push(queue, text, options)} was added.`)) onClose();
  };
  const field = (name: keyof typeof numbers, label: string, min?: number): VNode => (
    <label>
      {label}
      <input
        type="number"
        min={min}
        value={numbers[name]}
        onInput={({ currentTarget }) => setNumbers({ ...numbers, [name]: currentTarget.value })}
      />
    </label>
  );
  return (
    <Dialog title={`New job in ${queue}`} onSubmit={submit} onClose={onClose}>
      <label>
        Value, as JSON
        <textarea
          rows={8}
          spellcheck={false}
          value={text}
          onInput={({ currentTarget }) => setText(currentTarget.value)}
        />
      </label>
      {field('delay', 'Delay in seconds', 0)}
      {field('priority', 'Priority; higher goes first')}
      {field('attempts', 'Attempts', 1)}
      {like?.group !== undefined && <small>It joins the group {like.group}.</small>}
      <Failure>{problem || changes.failure}</Failure>
      <div class="buttons end">
        <button type="button" onClick={onClose}>
          Cancel
        </button>
        <button type="submit" class="primary" disabled={changes.blocked !== null}>
          Add
        </button>
      </div>
    </Dialog>
  );
}
