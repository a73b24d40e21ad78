import type { WorkerSettings } from '@raft/coordination';
import type { VNode } from 'preact';
import { useState } from 'preact/hooks';
import { query } from '../api.js';
import { useChanges } from '../changes.js';
import { type Entry, type Page, useQuery } from '../data/map.js';
import type { Txn } from '../data/txn.js';
import { ifUnchanged, unchangedSince } from '../data/unchanged.js';
import { Badge, Card, Pager, Table } from '../parts.js';
import { ifEmpty } from '../use-poll.js';
import { FormButton, FormDialog } from './form.js';
import { prefixOf, type QueueRef } from './requests.js';

/** A worker watches its own key, and adopts a value with `isRequest`. */
async function configure<Name extends keyof WorkerSettings>(
  shown: Entry,
  name: Name,
  setting: WorkerSettings[Name],
): Promise<string> {
  const { key } = shown;
  const txnOn = ({ value, version, lease }: Entry): Txn => ({
    if: unchangedSince(version, key),
    then: [{ type: 'set', key, lease, value: { ...Object(value), [name]: setting, isRequest: true } }],
  });
  // The worker writes its key again when it adopts a request.
  await ifUnchanged(txnOn(shown), async () => {
    const { value: entry } = await query<Entry | null>({ type: 'get', key });
    if (entry === null) return 'That worker has stopped. Nothing was changed.';
    if (Object(entry.value)[name] === Object(shown.value)[name]) return txnOn(entry);
    return 'That setting of the worker has changed since it was shown. Nothing was written. Look at it again.';
  });
  return 'The change was requested. Running jobs go on.';
}

export function Workers({ queue }: { readonly queue: QueueRef }): VNode {
  const changes = useChanges();
  const [afters, setAfters] = useState<readonly string[]>([]);
  const [edited, setEdited] = useState<Entry | null>(null);
  const prefix = `${prefixOf(queue)}workers/`;
  const polled = useQuery<Page>({ type: 'range', prefix, after: afters.at(-1), limit: 25 });
  const row = (entry: Entry): VNode => {
    const { key, value } = entry;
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
            run: () => configure(entry, 'paused', !paused),
          })}
          <FormButton queue={queue} onClick={() => setEdited(entry)}>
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
      <Pager afters={afters} next={polled.value?.next} rows={polled.value?.entries.length} onChange={setAfters} />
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
              initial: Object(edited.value).concurrency,
            },
          }}
          run={({ count }) => configure(edited, 'concurrency', Number(count))}
          onClose={() => setEdited(null)}
        />
      )}
    </Card>
  );
}
