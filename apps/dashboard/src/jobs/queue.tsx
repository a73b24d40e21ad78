import type { QueueStatus } from '@raft/coordination';
import type { VNode } from 'preact';
import { useState } from 'preact/hooks';
import { messageOf } from '../api.js';
import { type Changes, useChanges } from '../changes.js';
import { counted, duration, number } from '../format.js';
import { Card, Failure, Figures, Pager, Table } from '../parts.js';
import { ifEmpty } from '../use-poll.js';
import { Activity } from './activity.js';
import { removeAll, retryAll, type ShownJobs } from './all-jobs.js';
import { Events } from './events.js';
import { FormButton } from './form.js';
import { JobDialog, NewJobDialog } from './job.js';
import { actionsOf } from './job-actions.js';
import { cells, columnsOf } from './job-columns.js';
import { useJobPage } from './job-page.js';
import { QueueSchedules } from './queue-schedules.js';
import { oldestOf, pauseOrResume, QueueState } from './queues.js';
import { type Job, nameOf, type QueueRef, queueLink, states, useQueues } from './requests.js';
import { Retention } from './retention.js';
import { Workers } from './workers.js';

export function QueuePage({ queue, state: given }: { readonly queue: QueueRef; readonly state: string }): VNode {
  const changes = useChanges();
  const { value: status, error, shownAt } = useQueues<QueueStatus>({ read: 'status', ...queue });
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
        {status?.heldJobs !== undefined && (
          <p class="wrap">
            <a href={queueLink(queue, 'dead')}>Dead letters</a> hold up {counted(status.heldJobs, 'job')} of their
            groups. Retry or remove them, so that the groups continue.
          </p>
        )}
        <div class="buttons">
          {status && changes.button(pauseOrResume(queue, status))}
          <FormButton queue={queue} onClick={() => setDialog({ job: null })}>
            Add a job
          </FormButton>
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
          changes={changes}
          shown={{ queue, state, count: status?.[state] ?? 0, shownAt }}
          onOpen={(id) => setDialog({ id })}
        />
      </section>
      <Activity queue={queue} />
      <div class="split">
        <Workers queue={queue} />
        <Events queue={queue} />
      </div>
      <QueueSchedules queue={queue} count={status?.schedules} />
      {status && <Retention queue={queue} retention={status.retention} shownAt={shownAt} />}
      {dialog && 'id' in dialog && (
        <JobDialog
          queue={queue}
          id={dialog.id}
          changes={changes}
          onCopy={(job) => setDialog({ job })}
          onClose={() => setDialog(null)}
        />
      )}
      {dialog && 'job' in dialog && <NewJobDialog queue={queue} like={dialog.job} onClose={() => setDialog(null)} />}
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
        ...(status.skipsDeadLetters && { 'Dead letters in groups': 'skipped' }),
      }}
    />
  );
}

interface JobsProps {
  readonly shown: ShownJobs;
  readonly changes: Changes;
  onOpen(id: string): void;
}

function Jobs({ shown, changes, onOpen }: JobsProps): VNode {
  const { queue, state, count } = shown;
  const [afters, setAfters] = useState<readonly string[]>([]);
  const { value: page, error, shownAt } = useJobPage(queue, state, afters.at(-1));
  const columns = columnsOf[state];
  return (
    <>
      <Failure>{error !== undefined && `The jobs could not be read: ${messageOf(error)}.`}</Failure>
      <Table
        label="Table of jobs"
        head={['Id', ...columns, 'Actions']}
        empty={ifEmpty(`No job is ${state}.`, { value: page, error })}
      >
        {(page?.jobs ?? []).map((job) => (
          <tr key={job.id}>
            <th scope="row">
              <button type="button" class="link" onClick={() => onOpen(job.id)}>
                {job.id}
              </button>
              {job.group !== undefined && <small class="tag">group {job.group}</small>}
              {job.heldJobs ? <small class="failure">holds up {counted(job.heldJobs, 'job')}</small> : null}
            </th>
            {columns.map((name) => (
              <td key={name}>{cells[name](job)}</td>
            ))}
            <td class="row-actions">{actionsOf(queue, job, shownAt).map((change) => changes.button(change))}</td>
          </tr>
        ))}
      </Table>
      <div class="buttons">
        {count > 0 && state === 'dead' && changes.button(retryAll(shown))}
        {count > 0 && changes.button(removeAll(shown))}
        <Pager afters={afters} next={page?.next} rows={page?.jobs.length} onChange={setAfters} />
      </div>
    </>
  );
}
