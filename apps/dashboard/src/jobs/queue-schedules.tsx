import type { SchedulePage } from '@raft/coordination';
import type { VNode } from 'preact';
import { useState } from 'preact/hooks';
import { useChanges } from '../changes.js';
import { counted } from '../format.js';
import { Card, Pager } from '../parts.js';
import { ifEmpty } from '../use-poll.js';
import { FormButton, FormDialog } from './form.js';
import { type QueueRef, useQueues } from './requests.js';
import { before, pageSize, save } from './stored-schedules.js';
import { StoredTable } from './stored-table.js';

const fields = {
  id: { label: 'Schedule id', required: true },
  expression: { label: 'Cron expression', required: true },
  zone: { label: 'Time zone', initial: 'UTC', required: true },
  value: { label: 'Value, as JSON', type: 'json', initial: '{}' },
} as const;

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
  const polled = useQueues<SchedulePage<unknown>>({
    read: 'schedules',
    ...queue,
    limit: pageSize,
    after: afters.at(-1) ?? before(start),
  });
  return (
    <Card title="Schedules of this queue" note={count === undefined ? '' : counted(count, 'schedule')}>
      <div class="buttons">
        <label class="grow">
          Begin at id
          <input type="search" onInput={({ currentTarget }) => setPlace({ start: currentTarget.value, afters: [] })} />
        </label>
        <FormButton queue={queue} onClick={() => setAdding(true)}>
          Add a schedule
        </FormButton>
      </div>
      {changes.notes}
      <StoredTable
        label="Table of schedules"
        rows={(polled.value?.schedules ?? []).map((schedule) => ({ queue, schedule }))}
        shownAt={polled.shownAt}
        empty={ifEmpty('There are no schedules here.', polled)}
        changes={changes}
      />
      <Pager
        afters={afters}
        next={polled.value?.next}
        rows={polled.value?.schedules.length}
        onChange={(changed) => setPlace({ start, afters: changed })}
      />
      {isAdding && (
        <FormDialog
          title="New schedule"
          verb="Save"
          {...{ fields, queue }}
          run={(values) => save(queue, values)}
          onClose={() => setAdding(false)}
        />
      )}
    </Card>
  );
}
