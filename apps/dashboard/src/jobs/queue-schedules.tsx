import type { SchedulePage } from '@raft/coordination';
import { scheduleRuleOf } from '@raft/coordination/internal';
import type { VNode } from 'preact';
import { useState } from 'preact/hooks';
import { type Change, useChanges } from '../changes.js';
import { preview } from '../data/map.js';
import { counted, time } from '../format.js';
import { Card, Pager, Table } from '../parts.js';
import { ifEmpty } from '../use-poll.js';
import { checkJson, FormDialog } from './form.js';
import { act, type QueueRef, sendWithValue, useQueues } from './requests.js';

const fields = {
  id: { label: 'Schedule id', required: true },
  expression: { label: 'Cron expression', required: true },
  zone: { label: 'Time zone', initial: 'UTC', required: true },
  value: { label: 'Value, as JSON', type: 'json', initial: '{}' },
} as const;

function addition(
  queue: QueueRef,
  { id, expression, zone, value }: Record<keyof typeof fields, string>,
): Change['run'] {
  checkJson(value);
  const rule = scheduleRuleOf(id, expression, zone, Date.now());
  return async () => {
    await sendWithValue({ type: 'queue', ...queue, action: 'schedule', id, rule, job: {} }, value);
    return `Schedule ${id} was stored.`;
  };
}

function removal(queue: QueueRef, id: string): Change {
  return {
    label: 'Remove',
    subject: `schedule ${id}`,
    warning: 'It pushes no more jobs. Those that it has pushed stay.',
    run: async () =>
      `Schedule ${id} ${(await act(queue, { action: 'unschedule', id })).ok ? 'was removed' : 'no longer exists'}.`,
  };
}

/** A position just before this id, since a page begins after its position. */
const before = (id: string): string =>
  id && `${id.slice(0, -1)}${String.fromCharCode(id.charCodeAt(id.length - 1) - 1)}\uffff`;

export function QueueSchedules({
  queue,
  count,
}: {
  readonly queue: QueueRef;
  readonly count: number | undefined;
}): VNode {
  const changes = useChanges();
  const [{ start, afters }, setPlace] = useState({ start: '', afters: [] as readonly string[] });
  const [isAdding, setAdding] = useState(false);
  const polled = useQueues<SchedulePage<unknown>>(
    { read: 'schedules', ...queue, limit: 25, after: afters.at(-1) ?? before(start) },
    changes.revision,
  );
  return (
    <Card title="Schedules of this queue" note={count === undefined ? '' : counted(count, 'schedule')}>
      <div class="buttons">
        <label class="grow">
          Begin at id
          <input type="search" onInput={({ currentTarget }) => setPlace({ start: currentTarget.value, afters: [] })} />
        </label>
        <button type="button" disabled={changes.blocked !== null} onClick={() => setAdding(true)}>
          Add a schedule
        </button>
      </div>
      {changes.notes}
      <Table
        label="Table of schedules"
        head={['Id', 'Expression', 'Next job', 'Value', 'Actions']}
        empty={ifEmpty('There are no schedules here.', polled)}
      >
        {(polled.value?.schedules ?? []).map((schedule) => (
          <tr key={schedule.id}>
            <th scope="row" class="wrap">
              {schedule.id}
            </th>
            <td>
              <code>{schedule.expression}</code> {schedule.timeZone}
            </td>
            <td>{time(schedule.nextTick)}</td>
            <td>
              <code class="clip">{preview(schedule)}</code>
            </td>
            <td class="row-actions">{changes.button(removal(queue, schedule.id))}</td>
          </tr>
        ))}
      </Table>
      <Pager afters={afters} next={polled.value?.next} onChange={(changed) => setPlace({ start, afters: changed })} />
      {isAdding && (
        <FormDialog
          title="New schedule"
          verb="Save"
          note="It replaces a schedule with the same id."
          {...{ fields, changes }}
          plan={(values) => addition(queue, values)}
          onClose={() => setAdding(false)}
        />
      )}
    </Card>
  );
}
