import { errorLine } from '@raft/kv/internal';
import type { VNode } from 'preact';
import { useState } from 'preact/hooks';
import { messageOf } from '../api.js';
import { type Change, type Changes, useChanges } from '../changes.js';
import { useReads } from '../data/map.js';
import { useRecipeKeys } from '../data/recipes.js';
import { absent, ifUnchanged } from '../data/unchanged.js';
import { duration, number, time, unknown } from '../format.js';
import { Badge, Card, Failure, Pager, Table, type Tone } from '../parts.js';
import { Refusal } from '../refusal.js';
import { ifEmpty } from '../use-poll.js';
import { fieldsOf, isPaused, overdueMsOf, type Schedule, schedulesOf, ticksOf } from './cron-state.js';
import { storedSchedules } from './stored-schedules.js';
import { StoredTable } from './stored-table.js';

const keysPerPage = 500;

const countOf = (value: unknown): string => number(Number(value) || 0);

interface ListProps {
  /** How the names begin. */
  readonly start: string;
  readonly changes: Changes;
}

/** `name` is what the search begins with. */
export function Schedules({ name }: { readonly name: string }): VNode {
  const changes = useChanges();
  const [start, setStart] = useState(name);
  return (
    <Card title="Schedules" note="times are local">
      <label>
        Name, id or queue starts with
        <input type="search" value={start} onInput={({ currentTarget }) => setStart(currentTarget.value)} />
      </label>
      {changes.notes}
      <CronSchedules key={`cron ${start}`} start={start} changes={changes} />
      <StoredSchedules key={`stored ${start}`} start={start} changes={changes} />
    </Card>
  );
}

function StoredSchedules({ start, changes }: ListProps): VNode {
  const [afters, setAfters] = useState<readonly string[]>([]);
  const polled = useReads((read) => storedSchedules(read, start, afters.at(-1)), afters.at(-1) ?? '');
  const { value: page, error } = polled;
  return (
    <>
      <h3>Stored in queues</h3>
      <Failure>{error !== undefined && `The stored schedules could not be read: ${messageOf(error)}.`}</Failure>
      <StoredTable
        label="Table of stored schedules"
        rows={page?.rows ?? []}
        shownAt={polled.shownAt}
        empty={ifEmpty(page?.next ? 'None so far. Next searches more queues.' : 'None.', polled)}
        changes={changes}
        showsQueue
      />
      <Pager afters={afters} next={page?.next} rows={page?.rows.length} onChange={setAfters} />
    </>
  );
}

function CronSchedules({ start, changes }: ListProps): VNode {
  const [afters, setAfters] = useState<readonly string[]>([]);
  const { value: page, error } = useRecipeKeys('cron', { start, after: afters.at(-1), limit: keysPerPage });
  const found = schedulesOf(page?.entries ?? []);
  // The page may end among the keys of a schedule, which then begins the next.
  const next = page?.next && (found.length > 1 ? found.pop()!.prefix : page.next);
  const schedules = found.filter(({ parts }) => 'tick' in parts);
  return (
    <>
      <h3>Run by cron</h3>
      <Failure>{error !== undefined && `The schedules of cron could not be read: ${messageOf(error)}.`}</Failure>
      <Table
        label="Table of schedules"
        head={['Name', 'State', 'Next runs', 'Last run', 'Runs', 'Failed', 'Missed', 'Actions']}
        empty={ifEmpty('None.', { value: page, error })}
      >
        {schedules.map((schedule) => (
          <Row key={schedule.prefix} schedule={schedule} changes={changes} />
        ))}
      </Table>
      <Pager afters={afters} next={next} rows={page && schedules.length} onChange={setAfters} />
    </>
  );
}

function Row({ schedule, changes }: { readonly schedule: Schedule; readonly changes: Changes }): VNode {
  const { name, parts } = schedule;
  const { expression, timeZone, missedTicks } = fieldsOf(parts.state);
  const overdueMs = overdueMsOf(schedule);
  const upcoming = (isPaused(schedule) ? [] : ticksOf(schedule)).filter((tick) => tick > Date.now()).slice(0, 3);
  let [tone, state]: [Tone, string] = ['plain', 'idle'];
  if (overdueMs > 0) [tone, state] = ['bad', `overdue by ${duration(overdueMs)}`];
  if ('running' in parts) [tone, state] = ['good', 'running'];
  if (isPaused(schedule)) [tone, state] = ['warn', 'paused'];
  return (
    <tr>
      <th scope="row" class="wrap">
        {name}
        <small>
          {expression === undefined ? (
            'not run since the upgrade, so its expression is unknown'
          ) : (
            <>
              <code>{String(expression)}</code> {String(timeZone)}
            </>
          )}
        </small>
      </th>
      <td>
        <Badge tone={tone}>{state}</Badge>
        {tone === 'bad' && <small>Is an instance running?</small>}
        {'request' in parts && <small>a run is requested</small>}
      </td>
      <td>
        {upcoming[0] === undefined ? unknown : `${time(upcoming[0])}, in ${duration(upcoming[0] - Date.now())}`}
        {upcoming.slice(1).map((tick) => (
          <small key={tick}>{time(tick)}</small>
        ))}
      </td>
      <LastRun parts={parts} />
      <td>{countOf(parts.runs)}</td>
      <td>{countOf(parts.failures)}</td>
      <td>{countOf(missedTicks)}</td>
      <td class="row-actions">{changesOf(schedule).map((change) => changes.button(change))}</td>
    </tr>
  );
}

const runTones = new Map<unknown, Tone>([
  ['succeeded', 'good'],
  ['failed', 'bad'],
  ['interrupted', 'warn'],
]);

function LastRun({ parts }: Pick<Schedule, 'parts'>): VNode {
  const { state, startedAt, finishedAt, instance } = fieldsOf(parts.last);
  if (state === undefined) return <td class="muted">none yet</td>;
  const failure = fieldsOf(parts.failure);
  const outcome = state === 'running' && !('running' in parts) ? 'interrupted' : state;
  const tookMs = Date.parse(String(finishedAt)) - Date.parse(String(startedAt));
  return (
    <td class="wrap">
      <Badge tone={runTones.get(outcome) ?? 'plain'}>{String(outcome)}</Badge> {time(String(startedAt))}
      <small>
        {tookMs >= 0 && `${duration(tookMs)} `}on {String(instance)}
      </small>
      {failure.state !== undefined && (
        <small class={state === 'failed' ? 'failure' : undefined} title={String(failure.error ?? '')}>
          {state !== 'failed' && `last failure ${time(String(failure.startedAt))}: `}
          {errorLine(String(failure.error ?? failure.state)).slice(0, 200)}
        </small>
      )}
    </td>
  );
}

function changesOf(schedule: Schedule): Change[] {
  const { name, prefix } = schedule;
  const about = { subject: `schedule ${name}`, writes: { prefix } };
  const control = `${prefix}control`;
  const request = `${prefix}request`;
  const exists = { key: `${prefix}tick`, exists: true };
  const setControl = async (op: string, value: object, done: string): Promise<string> => {
    const txn = {
      if: [exists, { key: control, op, value: { paused: true } }],
      then: [{ type: 'set', key: control, value }],
    };
    await ifUnchanged(txn, `${name} has moved on meanwhile. Nothing was changed.`);
    return done;
  };
  return [
    isPaused(schedule)
      ? {
          label: 'Resume',
          ...about,
          run: () => setControl('=', { paused: false, at: Date.now() }, `${name} was resumed.`),
        }
      : { label: 'Pause', ...about, run: () => setControl('!=', { paused: true }, `${name} is paused.`) },
    {
      label: 'Run now',
      ...about,
      async run(once) {
        const txn = { if: [exists, ...absent(request)], then: [{ type: 'set', key: request, value: Date.now() }] };
        if ((await once.transact(txn)).ok) return `A run of ${name} was requested.`;
        throw new Refusal(`A run is requested already, or ${name} was removed.`);
      },
    },
    {
      label: 'Remove',
      ...about,
      warning:
        'Its pause, its counts and its missed ticks are deleted. An instance that still runs it starts it again.',
      async run() {
        const txn = { if: [exists, ...absent(`${prefix}running`)], then: [{ type: 'deleteRange', prefix }] };
        await ifUnchanged(txn, `${name} has a run in progress, or was removed already. Nothing was changed.`);
        return `${name} was removed.`;
      },
    },
  ];
}
