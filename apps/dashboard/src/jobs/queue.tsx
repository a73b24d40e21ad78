import type { QueueStatus } from '@raft/coordination';
import { isJobId } from '@raft/kv/internal';
import type { VNode } from 'preact';
import { useState } from 'preact/hooks';
import { messageOf } from '../api.js';
import { type Change, type Changes, useChanges } from '../changes.js';
import { preview } from '../data/map.js';
import { counted, duration, number, time, unknown } from '../format.js';
import { Card, Failure, Figures, Pager, Table } from '../parts.js';
import { ifEmpty } from '../use-poll.js';
import { Events } from './events.js';
import { attemptsOf, JobDialog, NewJobDialog } from './job.js';
import { QueueSchedules } from './queue-schedules.js';
import { oldestOf, pauseOrResume, QueueState } from './queues.js';
import {
  act,
  actOnAll,
  completedOf,
  type Job,
  nameOf,
  type QueueRef,
  queueLink,
  type State,
  states,
  useQueues,
} from './requests.js';
import { Retention } from './retention.js';
import { Workers } from './workers.js';

const pageSize = 25;

/** The column that only the jobs of one state have. */
const details: Readonly<Record<State, readonly [head: string, cell: (job: Job) => string]>> = {
  waiting: ['Priority', ({ priority }) => String(priority)],
  delayed: ['Due', ({ dueAt }) => (dueAt === undefined ? unknown : time(dueAt))],
  active: ['Worker', ({ worker }) => worker ?? unknown],
  dead: ['Failed', ({ failedAt }) => (failedAt === undefined ? unknown : time(failedAt))],
  completed: ['Finished', ({ finishedAt }) => (finishedAt === undefined ? unknown : time(finishedAt))],
};

export function QueuePage({ queue, state: given }: { readonly queue: QueueRef; readonly state: string }): VNode {
  const changes = useChanges();
  const { value: status, error } = useQueues<QueueStatus>({ read: 'status', ...queue }, changes.revision);
  /** `job` is the value that a new job starts with. */
  const [dialog, setDialog] = useState<{ readonly id: string } | { readonly job: Job | null } | null>(null);
  const state = states.find((one) => one === given) ?? 'waiting';
  const find = (event: Event): void => {
    event.preventDefault();
    setDialog({ id: String(new FormData(event.currentTarget as HTMLFormElement).get('id')).trim() });
  };
  return (
    <>
      <Card title={`Queue ${nameOf(queue)}`}>
        <Failure>{error !== undefined && `The queue could not be read: ${messageOf(error)}.`}</Failure>
        {status && <Summary status={status} />}
        <div class="buttons">
          {status && changes.button(pauseOrResume(queue, status))}
          <button type="button" disabled={changes.blocked !== null} onClick={() => setDialog({ job: null })}>
            Add a job
          </button>
          <form class="buttons grow end" onSubmit={find}>
            <input name="id" required aria-label="Job id" placeholder="Job id" />
            <button type="submit">Find</button>
          </form>
        </div>
        {changes.notes}
      </Card>
      <section class="card">
        <nav aria-label="States">
          {states.map((one) => (
            <a key={one} href={queueLink(queue, one)} aria-current={one === state ? 'page' : undefined}>
              {one === 'dead' ? 'dead letters' : one} {status && number(status[one])}
            </a>
          ))}
        </nav>
        <Jobs
          key={state}
          {...{ queue, state, changes }}
          count={status?.[state] ?? 0}
          onOpen={(id) => setDialog({ id })}
        />
      </section>
      <div class="split">
        <Workers queue={queue} />
        <Events queue={queue} />
      </div>
      <QueueSchedules queue={queue} count={status?.schedules} />
      {status && <Retention queue={queue} retention={status.retention} changes={changes} />}
      {dialog && 'id' in dialog && (
        <JobDialog
          queue={queue}
          id={dialog.id}
          canCopy={changes.blocked === null}
          onCopy={(job) => setDialog({ job })}
          onClose={() => setDialog(null)}
        />
      )}
      {dialog && 'job' in dialog && (
        <NewJobDialog queue={queue} like={dialog.job} changes={changes} onClose={() => setDialog(null)} />
      )}
    </>
  );
}

function Summary({ status }: { readonly status: QueueStatus }): VNode {
  const { concurrency, rate } = status.limits;
  return (
    <Figures
      values={{
        State: <QueueState status={status} />,
        'Oldest waiting job': oldestOf(status),
        'Failed attempts': number(status.failures),
        'Idle workers': number(status.idleWorkers),
        'Concurrency limit': concurrency === null ? 'none' : number(concurrency),
        'Rate limit': rate === null ? 'none' : `${number(rate.limit)} in ${duration(rate.windowMs)}`,
      }}
    />
  );
}

const outcomes = { retry: 'is waiting for a worker', cancel: 'was cancelled', remove: 'was removed' };

function changeOfJob(queue: QueueRef, job: Job, action: keyof typeof outcomes, label: string): Change {
  const { id, state, dedupeKey } = job;
  return {
    label,
    subject: `job ${id}`,
    ...(action !== 'retry' && {
      warning: 'The job is deleted for good. If it is running, the signal of its handler aborts.',
    }),
    async run() {
      if ((await act(queue, { action, id })).ok) return `Job ${id} ${outcomes[action]}.`;
      if (action === 'retry' && state === 'dead' && dedupeKey !== undefined)
        return `Job ${id} was not retried: another job has its deduplication key ${dedupeKey}, or it is no longer dead.`;
      return `Job ${id} has moved on meanwhile. Nothing was changed.`;
    },
  };
}

interface JobsProps {
  readonly queue: QueueRef;
  readonly state: State;
  readonly count: number;
  readonly changes: Changes;
  onOpen(id: string): void;
}

function Jobs({ queue, state, count, changes, onOpen }: JobsProps): VNode {
  const [afters, setAfters] = useState<readonly string[]>([]);
  const { value: page, error } = useQueues<{ jobs: Job[]; next: string | null }>(
    { read: 'jobs', ...queue, state, limit: pageSize, after: afters.at(-1) },
    changes.revision,
  );
  const isCompleted = state === 'completed';
  const jobs = (page?.jobs ?? []).map((job) => (isCompleted ? completedOf(job) : job));
  const [head, cell] = details[state];
  const retryAll: Change = {
    label: 'Retry all',
    subject: 'dead jobs',
    async run() {
      const retried = await actOnAll(queue, { action: 'retryAll' });
      const rest = retried < count ? ' A job whose deduplication key is in use stays dead.' : '';
      return `${counted(retried, 'job')} will be retried.${rest}`;
    },
  };
  const removeAll: Change = {
    label: 'Remove all',
    subject: `${state} jobs`,
    warning: `All ${state} jobs of ${nameOf(queue)}, now ${number(count)}, are deleted for good.`,
    run: async () => `Removed ${counted(await actOnAll(queue, { action: 'removeAll', state }), 'job')}.`,
  };
  return (
    <>
      <Failure>{error !== undefined && `The jobs could not be read: ${messageOf(error)}.`}</Failure>
      <Table
        label="Table of jobs"
        head={['Id', 'Value', 'Attempts', 'Pushed', head, isCompleted ? 'Result' : 'Last error', 'Actions']}
        empty={ifEmpty(`No ${afters.length > 0 ? 'further ' : ''}job is ${state}.`, { value: page, error })}
      >
        {jobs.map((job) => (
          <tr key={job.id}>
            <th scope="row">
              <button type="button" class="link" onClick={() => onOpen(job.id)}>
                {job.id}
              </button>
              {job.group !== undefined && <small class="tag">group {job.group}</small>}
            </th>
            <td>
              <code class="clip">{job.value === undefined ? 'not kept' : preview(job)}</code>
            </td>
            <td>{attemptsOf(job)}</td>
            <td>{time(job.pushedAt)}</td>
            <td>
              {cell(job)}
              {job.progress !== undefined && <small class="clip">progress {preview({ value: job.progress })}</small>}
            </td>
            <td>
              {job.error === undefined ? (
                <span class="clip">{job.result?.slice(0, 120) ?? unknown}</span>
              ) : (
                <span class="clip failure">{job.error.split('\n')[0]}</span>
              )}
            </td>
            <td class="row-actions">
              {state === 'dead' && changes.button(changeOfJob(queue, job, 'retry', 'Retry'))}
              {state === 'delayed' && changes.button(changeOfJob(queue, job, 'retry', 'Run now'))}
              {state !== 'dead' && !isCompleted && changes.button(changeOfJob(queue, job, 'cancel', 'Cancel'))}
              {!(isCompleted && isJobId(job.id)) && changes.button(changeOfJob(queue, job, 'remove', 'Remove'))}
            </td>
          </tr>
        ))}
      </Table>
      <div class="buttons">
        {count > 0 && state === 'dead' && changes.button(retryAll)}
        {count > 0 && changes.button(removeAll)}
        <Pager afters={afters} next={page?.next} onChange={setAfters} />
      </div>
    </>
  );
}
