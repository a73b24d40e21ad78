import type { QueueEvent } from '@raft/coordination';
import { queueEventsIn } from '@raft/coordination/internal';
import type { KvEvent } from '@raft/kv';
import { errorLine } from '@raft/kv/internal';
import type { VNode } from 'preact';
import { useWatch } from '../data/use-watch.js';
import { time } from '../format.js';
import { Card, Table } from '../parts.js';
import { prefixOf, type QueueRef, resultText } from './requests.js';

function detailOf(event: QueueEvent): string {
  if (event.type === 'delayed') return `until ${time(event.dueAt)}`;
  if (event.type === 'active') return `attempt ${event.attempt}`;
  if (event.type === 'progress') return JSON.stringify(event.progress ?? null);
  if (event.type === 'completed') return String(event.result ?? '');
  return 'error' in event ? errorLine(String(event.error)) : '';
}

export function Events({ queue }: { readonly queue: QueueRef }): VNode {
  const prefix = prefixOf(queue);
  const { changes: events, isLive } = useWatch(prefix, (batch) =>
    // A change of the map has no time, and reaches the page within about a second.
    queueEventsIn(batch as KvEvent<unknown>[], prefix, resultText).map((event) => ({ ...event, seenAt: Date.now() })),
  );
  return (
    <Card title="Latest events" note={isLive ? 'live' : 'interrupted'}>
      <Table
        label="Table of events"
        head={['Job', 'Event', 'Time', 'Details']}
        empty="None since this page was opened."
      >
        {events.map((event) => (
          <tr key={`${event.revision} ${event.type} ${event.id}`}>
            <th scope="row" class="wrap">
              {event.id}
            </th>
            <td>{event.type}</td>
            <td>
              <time>{time(event.seenAt)}</time>
            </td>
            <td class="wrap">{detailOf(event).slice(0, 120)}</td>
          </tr>
        ))}
      </Table>
    </Card>
  );
}
