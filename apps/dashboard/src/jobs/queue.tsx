import type { JobState, QueueStatus } from '@raft/coordination';
import type { VNode } from 'preact';
import { useState } from 'preact/hooks';
import { messageOf } from '../api.js';
import { type Change, type Changes, useChanges } from '../changes.js';
import { preview } from '../data/map.js';
import { counted, duration, number, time, unknown } from '../format.js';
import { Card, Failure, Figures, Pager, Table } from '../parts.js';
import { ifEmpty } from '../use-poll.js';
import { attemptsOf, JobDialog, NewJobDialog } from './job.js';
import { oldestOf, pauseOrResume, QueueState } from './queues.js';
import { act, actOnAll, type Job, queueLink, states, useQueues } from './requests.js';

const pageSize = 25;

/** The column that only the jobs of one state have. */
const details: Readonly<Record<JobState, readonly [head: string, cell: (job: Job) => string]>> = {
  waiting: ['Priority', ({ priority }) => String(priority)],
  delayed: ['Due', ({ dueAt }) => (dueAt === undefined ? unknown : time(dueAt))],
  active: ['Worker', ({ worker }) => worker ?? unknown],
  dead: ['Failed', ({ failedAt }) => (failedAt === undefined ? unknown : time(failedAt))],
};

export function QueuePage({ name, state: given }: { readonly name: string; readonly state: string }): VNode {
  const changes = useChanges();
  const { value: status, error } = useQueues<QueueStatus>({ read: 'status', queue: name }, changes.revision);
  /** `job` is the value that a new job starts with. */
  const [dialog, setDialog] = useState<{ readonly id: string } | { readonly job: Job | null } | null>(null);
  const state = states.find((one) => one === given) ?? 'waiting';
  const find = (event: Event): void => {
    event.preventDefault();
    setDialog({ id: String(new FormData(event.currentTarget as HTMLFormElement).get('id')).trim() });
  };
  return (
    <>
      <Card title={`Queue ${name}`}>
        <Failure>{error !== undefined && `The queue could not be read: ${messageOf(error)}.`}</Failure>
        {status && <Summary status={status} />}
        <div class="buttons">
          {status && changes.button(pauseOrResume(status))}
          <button type="button" disabled={changes.blocked !== null} onClick={() => setDialog({ job: null })}>
            Add a job
          </button>
          <form class="buttons grow end" onSubmit={find}>
            <input name="id" required pattern="\s*\d{16}\s*" aria-label="Job id" placeholder="Job id, 16 digits" />
            <button type="submit">Find</button>
          </form>
        </div>
        {changes.notes}
      </Card>
      <section class="card">
        <nav aria-label="States">
          {states.map((one) => (
            <a key={one} href={queueLink(name, one)} aria-current={one === state ? 'page' : undefined}>
              {one === 'dead' ? 'dead letters' : one} {status && number(status[one])}
            </a>
          ))}
        </nav>
        <Jobs
          key={state}
          {...{ name, state, changes }}
          count={status?.[state] ?? 0}
          onOpen={(id) => setDialog({ id })}
        />
      </section>
      {dialog && 'id' in dialog && (
        <JobDialog
          queue={name}
          id={dialog.id}
          canCopy={changes.blocked === null}
          onCopy={(job) => setDialog({ job })}
          onClose={() => setDialog(null)}
        />
      )}
      {dialog && 'job' in dialog && (
        <NewJobDialog queue={name} like={dialog.job} changes={changes} onClose={() => setDialog(null)} />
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

function changeOfJob(queue: string, id: string, action: 'retry' | 'remove', label: string): Change {
  return {
    label,
    subject: `job ${id}`,
    ...(action === 'remove' && { warning: 'The job is deleted for good. A worker that has it is not stopped.' }),
    async run() {
      if (!(await act(queue, { action, id })).ok) return `Job ${id} has moved on meanwhile. Nothing was changed.`;
      return `Job ${id} ${action === 'retry' ? 'is waiting for a worker' : 'was removed'}.`;
    },
  };
}

interface JobsProps {
  readonly name: string;
  readonly state: JobState;
  readonly count: number;
  readonly changes: Changes;
  onOpen(id: string): void;
}

function Jobs({ name, state, count, changes, onOpen }: JobsProps): VNode {
  const [afters, setAfters] = useState<readonly string[]>([]);
  const { value: page, error } = useQueues<{ jobs: Job[]; next: string | null }>(
    { read: 'jobs', queue: name, state, limit: pageSize, after: afters.at(-1) },
    changes.revision,
  );
  const [head, cell] = details[state];
  const retryAll: Change = {
    label: 'Retry all',
    subject: 'dead jobs',
    run: async () => `${counted(await actOnAll(name, { action: 'retryAll' }), 'job')} will be retried.`,
  };
  const removeAll: Change = {
    label: 'Remove all',
    subject: `${state} jobs`,
    warning: `All ${state} jobs of ${name}, now ${number(count)}, are deleted for good.`,
    run: async () => `Removed ${counted(await actOnAll(name, { action: 'removeAll', state }), 'job')}.`,
  };
  return (
    <>
      <Failure>{error !== undefined && `The jobs could not be read: ${messageOf(error)}.`}</Failure>
      <Table
        label="Table of jobs"
        head={['Id', 'Value', 'Attempts', 'Pushed', head, 'Last error', 'Actions']}
        empty={ifEmpty(`No ${afters.length > 0 ? 'further ' : ''}job is ${state}.`, { value: page, error })}
      >
        {(page?.jobs ?? []).map((job) => (
          <tr key={job.id}>
            <th scope="row">
              <button type="button" class="link" onClick={() => onOpen(job.id)}>
                {job.id}
              </button>
              {job.group !== undefined && <small class="tag">group {job.group}</small>}
            </th>
            <td>
              <code class="clip">{preview(job)}</code>
            </td>
            <td>{attemptsOf(job)}</td>
            <td>{time(job.pushedAt)}</td>
            <td>{cell(job)}</td>
            <td>{job.error === undefined ? unknown : <span class="clip failure">{job.error.split('\n')[0]}</span>}</td>
            <td class="row-actions">
              {state === 'dead' && changes.button(changeOfJob(name, job.id, 'retry', 'Retry'))}
              {state === 'delayed' && changes.button(changeOfJob(name, job.id, 'retry', 'Run now'))}
              {changes.button(changeOfJob(name, job.id, 'remove', 'Remove'))}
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
