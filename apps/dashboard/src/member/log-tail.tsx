import type { MemberLog, MemberView } from '@raft/admin-http';
import type { VNode } from 'preact';
import { get } from '../api.js';
import { bytes, number, time, unknown } from '../format.js';
import { Badge, Card, Table } from '../parts.js';
import { ifEmpty, usePoll } from '../use-poll.js';

interface LogTailProps {
  readonly id: string;
  readonly stats: NonNullable<MemberView['report']>['stats'];
}

export function LogTail({ id, stats }: LogTailProps): VNode {
  const polled = usePoll(() => get<MemberLog | null>(`cluster/log/${encodeURIComponent(id)}`), 2_000, id);
  const { value } = polled;
  const { entries, commitIndex, snapshotIndex } = value ?? { ...stats, entries: [] };
  const snapshot = snapshotIndex === 0 ? 'no snapshot' : `snapshot at ${number(snapshotIndex)}`;
  const empty = value === null ? 'The member does not report its log.' : ifEmpty('No entries.', polled);
  return (
    <Card title="Log tail" note={`committed to ${number(commitIndex)}, ${snapshot}`}>
      <Table label="Table of log entries" head={['Index', 'Term', 'Type', 'Size', 'Time']} empty={empty}>
        {entries.toReversed().map(({ index, term, type, bytes: size, wallTime }) => (
          <tr key={index}>
            <th scope="row">
              {number(index)} {index > commitIndex && <Badge tone="warn">not committed</Badge>}
              {index === commitIndex && <Badge tone="plain">commit</Badge>}{' '}
              {index === snapshotIndex && <Badge tone="plain">snapshot</Badge>}
            </th>
            <td>{term}</td>
            <td>{type}</td>
            <td>{bytes(size)}</td>
            <td>{wallTime > 0 ? time(wallTime) : unknown}</td>
          </tr>
        ))}
      </Table>
    </Card>
  );
}
