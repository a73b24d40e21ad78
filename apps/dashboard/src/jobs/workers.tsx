import type { WorkerSettings } from '@raft/coordination';
import type { VNode } from 'preact';
import { useState } from 'preact/hooks';
import { post } from '../api.js';
import { useChanges } from '../changes.js';
import { compareAndSet, type Entry, type Page, useQuery } from '../data/map.js';
import { Badge, Card, Pager, Table } from '../parts.js';
import { ifEmpty } from '../use-poll.js';
import { FormButton, FormDialog } from './form.js';
import { prefixOf, type QueueRef } from './requests.js';

/** A worker watches its own key, and adopts a value with `isRequest`. */
async function configure(key: string, settings: Partial<WorkerSettings>): Promise<string> {
  for (;;) {
    const { value: entry } = await post<{ value: Entry | null }>('read', { query: { type: 'get', key } });
    if (entry === null) return 'That worker has stopped. Nothing was changed.';
    const json = JSON.stringify({ ...Object(entry.value), ...settings, isRequest: true });
    if (await compareAndSet({ ...entry, key }, { json })) return 'The change was requested. Running jobs go on.';
  }
}

export function Workers({ queue }: { readonly queue: QueueRef }): VNode {
  const changes = useChanges();
  const [afters, setAfters] = useState<readonly string[]>([]);
  const [edited, setEdited] = useState<{ readonly key: string; readonly concurrency: number } | null>(null);
  const prefix = `${prefixOf(queue)}workers/`;
  const polled = useQuery<Page>({ type: 'range', prefix, after: afters.at(-1), limit: 25 });
  const row = ({ key, value }: Entry): VNode => {
    const { process, paused, concurrency } = Object(value);
    const id = key.slice(prefix.length);
    return (
      <tr key={key}>
        <th scope="row" class="wrap">
          {String(process)}
          <small>{id}</small>
        </th>
        <td>
          <Badge tone={paused ? 'warn' : 'good'}>{paused ? 'paused' : 'running'}</Badge>
        </td>
        <td>{Number(concurrency)}</td>
        <td class="row-actions">
          {changes.button({
            label: paused ? 'Resume' : 'Pause',
            subject: `worker ${id}`,
            writes: { key },
            run: () => configure(key, { paused: !paused }),
          })}
          <FormButton queue={queue} onClick={() => setEdited({ key, concurrency })}>
            Set concurrency
          </FormButton>
        </td>
      </tr>
    );
  };
  return (
    <Card title="Workers">
      {changes.notes}
      <Table
        label="Table of workers"
        head={['Process', 'State', 'Concurrency', 'Actions']}
        empty={ifEmpty('No worker is registered.', polled)}
      >
        {(polled.value?.entries ?? []).map(row)}
      </Table>
      <Pager afters={afters} next={polled.value?.next} onChange={setAfters} />
      {edited && (
        <FormDialog
          title={`Worker ${edited.key.slice(prefix.length)}`}
          verb="Save"
          queue={queue}
          fields={{
            count: {
              label: 'The most jobs at once',
              type: 'number',
              min: 1,
              required: true,
              initial: edited.concurrency,
            },
          }}
          run={({ count }) => configure(edited.key, { concurrency: Number(count) })}
          onClose={() => setEdited(null)}
        />
      )}
    </Card>
  );
}
