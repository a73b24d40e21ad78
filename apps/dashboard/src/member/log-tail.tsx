import type { MemberView } from '@raft/admin-http';
import type { MemberLog } from '@raft/admin-http/internal';
import type { VNode } from 'preact';
import { get } from '../api.js';
import { useWarning } from '../context.js';
import { bytes, counted, number, time, unknown } from '../format.js';
import { Badge, Card, Table } from '../parts.js';
import { ifEmpty, usePoll } from '../use-poll.js';

type LogEntry = MemberLog['entries'][number];

const kinds: Readonly<Record<string, string>> = {
  normal: 'command',
  session: 'command',
  config: 'membership change',
  noop: 'election',
  control: 'timer or version change',
};

const kindOf = ({ type = 'unknown type' }: LogEntry): string => kinds[type] ?? type;

const commandOf = ({ machine = '', commandType }: LogEntry): string =>
  commandType === undefined ? machine : `${machine}: ${commandType}`;

interface LogTailProps {
  readonly id: string;
  readonly stats: NonNullable<MemberView['report']>['stats'];
}

export function LogTail({ id, stats }: LogTailProps): VNode {
  const polled = usePoll(() => get<MemberLog | null>(`cluster/log/${encodeURIComponent(id)}`), 2_000, id);
  useWarning(polled);
  const { value } = polled;
  const { entries, commitIndex, snapshotIndex } = value ?? { ...stats, entries: [] };
  const snapshot = snapshotIndex === 0 ? 'no snapshot' : `snapshot at ${number(snapshotIndex)}`;
  const empty = value === null ? 'The member does not report its log.' : ifEmpty('No entries.', polled);
  return (
    <Card title="Log tail" note={`committed to ${number(commitIndex)}, ${snapshot}`}>
      <Table label="Table of log entries" head={['Index', 'Term', 'Entries', 'Size', 'Latest']} empty={empty}>
        {runsOf(entries, commitIndex).map((run) => {
          const { index, term, wallTime } = run[0]!;
          return (
            <tr key={index}>
              <th scope="row">
                {run.length > 1 && `${number(run.at(-1)!.index)} to `}
                {number(index)} {index > commitIndex && <Badge tone="warn">not committed</Badge>}
              </th>
              <td>{term}</td>
              <td>
                {counted(run.length, kindOf(run[0]!))}
                {run[0]!.machine !== undefined && <small class="tag">{commandOf(run[0]!)}</small>}
              </td>
              <td>{bytes(run.reduce((sum, entry) => sum + entry.bytes, 0))}</td>
              <td>{wallTime > 0 ? time(wallTime) : unknown}</td>
            </tr>
          );
        })}
      </Table>
    </Card>
  );
}

/** Neighbours that differ only in size and time share a row. The newest come first. */
function runsOf(entries: readonly LogEntry[], commitIndex: number): LogEntry[][] {
  const traitsOf = (entry: LogEntry): string =>
    `${entry.term} ${kindOf(entry)} ${entry.index > commitIndex} ${commandOf(entry)}`;
  const runs: LogEntry[][] = [];
  for (const entry of entries.toReversed()) {
    const run = runs.at(-1);
    if (run !== undefined && traitsOf(run[0]!) === traitsOf(entry)) run.push(entry);
    else runs.push([entry]);
  }
  return runs;
}
