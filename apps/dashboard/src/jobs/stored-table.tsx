import type { VNode } from 'preact';
import { useState } from 'preact/hooks';
import type { Changes } from '../changes.js';
import { preview } from '../data/map.js';
import { duration, time } from '../format.js';
import { Badge, Table } from '../parts.js';
import { leastOverdueMs } from './cron-state.js';
import { FormButton, FormDialog } from './form.js';
import { nameOf, prefixOf, queueLink } from './requests.js';
import { type ListedSchedule, removal, type ShownSchedule, save } from './stored-schedules.js';

interface StoredTableProps {
  readonly label: string;
  readonly rows: readonly ListedSchedule[];
  readonly shownAt: number;
  readonly empty: string;
  readonly changes: Changes;
  readonly showsQueue?: boolean;
}

/** Schedules that the map stores for queues. */
export function StoredTable({ label, rows, shownAt, empty, changes, showsQueue }: StoredTableProps): VNode {
  const [edited, setEdited] = useState<ShownSchedule | null>(null);
  const rowOf = ({ queue, schedule }: ListedSchedule): VNode => {
    const { id, expression, timeZone, nextTick } = schedule;
    const lateMs = Date.now() - nextTick;
    return (
      <tr key={prefixOf(queue) + id}>
        <th scope="row" class="wrap">
          {id}
          <small>
            <code>{expression}</code> {timeZone}
          </small>
        </th>
        {showsQueue && (
          <td class="wrap">
            <a href={queueLink(queue)}>{nameOf(queue)}</a>
          </td>
        )}
        <td>{lateMs >= leastOverdueMs ? <Badge tone="bad">overdue by {duration(lateMs)}</Badge> : time(nextTick)}</td>
        <td>
          <code class="clip">{preview(schedule)}</code>
        </td>
        <td class="row-actions">
          <FormButton
            queue={queue}
            aria-label={`Edit schedule ${id}`}
            onClick={() => setEdited({ queue, schedule, shownAt })}
          >
            Edit
          </FormButton>
          {changes.button(removal({ queue, schedule, shownAt }))}
        </td>
      </tr>
    );
  };
  return (
    <>
      <Table
        label={label}
        head={['Id', ...(showsQueue ? ['Queue'] : []), 'Next job', 'Value', 'Actions']}
        empty={empty}
      >
        {rows.map(rowOf)}
      </Table>
      {edited && <EditDialog {...edited} onClose={() => setEdited(null)} />}
    </>
  );
}

function EditDialog({ onClose, ...shown }: ShownSchedule & { onClose(): void }): VNode {
  const { queue, schedule } = shown;
  const { id, encoding } = schedule;
  const json = encoding === undefined ? JSON.stringify(schedule.value, null, 2) : undefined;
  const fields: Record<string, { label: string; initial: string; required?: true; type?: 'json' }> = {
    expression: { label: 'Cron expression', initial: schedule.expression, required: true },
    zone: { label: 'Time zone', initial: schedule.timeZone, required: true },
    ...(json !== undefined && { value: { label: 'Value, as JSON', type: 'json', initial: json } }),
  };
  return (
    <FormDialog
      title={`Edit schedule ${id}`}
      verb="Save"
      note={`It keeps ${json === undefined ? 'its bytes and ' : ''}the options of its jobs. A program that sets this schedule undoes the edit.`}
      fields={fields}
      run={({ expression = '', zone = '', value }) =>
        save(queue, { id, expression, zone, value: value === json ? undefined : value }, shown)
      }
      {...{ queue, onClose }}
    />
  );
}
