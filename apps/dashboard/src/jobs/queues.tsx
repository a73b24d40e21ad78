import type { QueueStatus } from '@raft/coordination';
import type { VNode } from 'preact';
import { useState } from 'preact/hooks';
import { messageOf } from '../api.js';
import { type Change, useChanges } from '../changes.js';
import { transact } from '../data/txn.js';
import { counted, duration, number, unknown } from '../format.js';
import { Badge, Card, Failure, Pager, Table } from '../parts.js';
import { ifEmpty } from '../use-poll.js';
import { keysOf, nameOf, type QueueRef, queueLink, states, stepOf, useQueues } from './requests.js';

export function pauseOrResume(queue: QueueRef, { paused }: QueueStatus): Change {
  const name = nameOf(queue);
  return {
    label: paused ? 'Resume' : 'Pause',
    subject: `queue ${name}`,
    writes: keysOf(queue),
    async run() {
      await transact({ then: [stepOf(queue, { action: 'configure', paused: !paused })] });
      return paused ? `${name} was resumed.` : `${name} is paused. Its active jobs go on.`;
    },
  };
}

export function QueueState({ status }: { readonly status: QueueStatus }): VNode {
  const { paused, active, waiting, idleWorkers, pausedWorkers = 0, heldJobs } = status;
  if (paused) return <Badge tone="warn">paused</Badge>;
  if (heldJobs !== undefined) return <Badge tone="warn">{counted(heldJobs, 'job')} held up</Badge>;
  if (active > 0) return <Badge tone="good">working</Badge>;
  if (idleWorkers === 0 && pausedWorkers > 0) return <Badge tone="warn">workers paused</Badge>;
  return waiting > 0 && idleWorkers === 0 ? <Badge tone="warn">no worker</Badge> : <Badge tone="plain">idle</Badge>;
}

export const oldestOf = ({ waiting, oldestAgeMs }: QueueStatus): string =>
  waiting > 0 ? duration(oldestAgeMs) : unknown;

export function Queues(): VNode {
  const changes = useChanges();
  const [afters, setAfters] = useState<readonly string[]>([]);
  const [filter, setFilter] = useState('');
  const { value: page, error } = useQueues<{ queues: (QueueStatus & { namespace: string })[]; next: string | null }>({
    read: 'queues',
    nested: true,
    after: afters.at(-1),
  });
  const shown = (page?.queues ?? [])
    .map((status) => ({ status, queue: { queue: status.name, namespace: status.namespace } }))
    .filter(({ queue }) => nameOf(queue).toLowerCase().includes(filter.toLowerCase()));
  const empty = filter === '' ? 'No queue has jobs or workers.' : 'No name on this page contains that.';
  return (
    <Card title="Queues" note={page ? counted(shown.length, 'queue') : ''}>
      <label>
        Name contains
        <input type="search" onInput={({ currentTarget }) => setFilter(currentTarget.value)} />
      </label>
      {changes.notes}
      <Failure>{error !== undefined && `The queues could not be read: ${messageOf(error)}.`}</Failure>
      <Table
        label="Table of queues"
        head={[
          'Name',
          'State',
          'Waiting',
          'Delayed',
          'Active',
          'Dead',
          'Completed',
          'Oldest waiting',
          'Failed attempts',
          'Actions',
        ]}
        empty={ifEmpty(empty, { value: page, error })}
      >
        {shown.map(({ status, queue }) => (
          <tr key={queueLink(queue)}>
            <th scope="row" class="wrap">
              <a href={queueLink(queue)}>{nameOf(queue)}</a>
            </th>
            <td>
              <QueueState status={status} />
            </td>
            {states.map((state) => (
              <td key={state}>
                {status[state] === 0 ? (
                  <span class="muted">0</span>
                ) : (
                  <a href={queueLink(queue, state)} class={state === 'dead' ? 'failure' : undefined}>
                    {number(status[state])}
                  </a>
                )}
              </td>
            ))}
            <td>{oldestOf(status)}</td>
            <td>{number(status.failures)}</td>
            <td class="row-actions">{changes.button(pauseOrResume(queue, status))}</td>
          </tr>
        ))}
      </Table>
      <Pager afters={afters} next={page?.next} rows={page?.queues.length} onChange={setAfters} />
    </Card>
  );
}
