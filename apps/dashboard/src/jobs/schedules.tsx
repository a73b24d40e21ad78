import { qualifiedName } from '@raft/kv/internal';
import type { VNode } from 'preact';
import { useState } from 'preact/hooks';
import { messageOf } from '../api.js';
import { type Change, type Changes, useChanges } from '../changes.js';
import type { Entry } from '../data/map.js';
import { byRecipe, useRecipeKeys } from '../data/recipes.js';
import { counted, duration, number, time, unknown } from '../format.js';
import { Badge, Card, Failure, Pager, Table, type Tone } from '../parts.js';
import { ifEmpty } from '../use-poll.js';
import { transact } from './requests.js';

const keysPerPage = 500;
/** A tick is claimed within moments, and the browser's clock may differ a little. */
const leastOverdueMs = 15_000;

/** The values of a schedule's keys, which `cron` of `@raft/coordination` writes. Anyone may write there, so no shape is assumed. */
interface Schedule {
  readonly name: string;
  readonly prefix: string;
  readonly parts: Record<string, unknown>;
}

const fieldsOf = (value: unknown): Readonly<Record<string, unknown>> => Object(value);
const countOf = (value: unknown): string => number(Number(value) || 0);

function schedulesOf(entries: readonly Entry[]): Schedule[] {
  return byRecipe('cron', entries).map(([prefix, own]) => ({
    name: qualifiedName(prefix),
    prefix,
    parts: Object.fromEntries(own.map(({ key, value }) => [key.slice(prefix.length), value])),
  }));
}

export function Schedules(): VNode {
  const changes = useChanges();
  const [{ start, afters }, setPlace] = useState({ start: '', afters: [] as readonly string[] });
  const { value: page, error } = useRecipeKeys(
    'cron',
    { start, after: afters.at(-1), limit: keysPerPage },
    changes.revision,
  );
  const found = schedulesOf(page?.entries ?? []);
  // The page may end among the keys of a schedule, which then begins the next.
  const next = page?.next && (found.length > 1 ? found.pop()!.prefix : page.next);
  const schedules = found.filter(({ parts }) => 'tick' in parts);
  return (
    <Card title="Schedules" note={page ? `${counted(schedules.length, 'schedule')}; times are local` : ''}>
      <label>
        Name starts with
        <input type="search" onInput={({ currentTarget }) => setPlace({ start: currentTarget.value, afters: [] })} />
      </label>
      {changes.notes}
      <Failure>{error !== undefined && `The schedules could not be read: ${messageOf(error)}.`}</Failure>
      <Table
        label="Table of schedules"
        head={['Name', 'State', 'Next runs', 'Last run', 'Runs', 'Failed', 'Missed', 'Actions']}
        empty={ifEmpty('There are no schedules.', { value: page, error })}
      >
        {schedules.map((schedule) => (
          <Row key={schedule.prefix} schedule={schedule} changes={changes} />
        ))}
      </Table>
      <Pager afters={afters} next={next} onChange={(changed) => setPlace({ start, afters: changed })} />
    </Card>
  );
}

function Row({ schedule, changes }: { readonly schedule: Schedule; readonly changes: Changes }): VNode {
  const { name, parts } = schedule;
  const { expression, timeZone, due, following, claimed, missedTicks } = fieldsOf(parts.state);
  const isPaused = fieldsOf(parts.control).paused === true;
  // An earlier release claims ticks without updating `state`.
  const ticks = [due, following]
    .flat()
    .filter(
      (tick): tick is number => typeof tick === 'number' && (claimed === parts.tick || tick > Number(parts.tick)),
    );
  const overdueMs = Date.now() - (ticks[0] ?? Infinity);
  const upcoming = isPaused ? [] : ticks.filter((tick) => tick > Date.now()).slice(0, 3);
  let [tone, state]: [Tone, string] = ['plain', 'idle'];
  if (overdueMs >= leastOverdueMs) [tone, state] = ['bad', `overdue by ${duration(overdueMs)}`];
  if ('running' in parts) [tone, state] = ['good', 'running'];
  if (isPaused) [tone, state] = ['warn', 'paused'];
  return (
    <tr>
      <th scope="row" class="wrap">
        {name}
        <small>
          {expression === undefined ? (
            'run by an earlier release, which ignores Pause and Run now'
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
      <td class="row-actions">{changesOf(schedule, isPaused).map(changes.button)}</td>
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
        <small class={state === 'failed' ? 'failure' : undefined}>
          {state !== 'failed' && `last failure ${time(String(failure.startedAt))}: `}
          {String(failure.error ?? failure.state).slice(0, 200)}
        </small>
      )}
    </td>
  );
}

function changesOf({ name, prefix }: Schedule, isPaused: boolean): Change[] {
  const subject = `schedule ${name}`;
  const [control, request] = [`${prefix}control`, `${prefix}request`];
  const change = async (condition: object, step: object, done: string, otherwise: string): Promise<string> =>
    (await transact({ if: [{ key: `${prefix}tick`, exists: true }, condition], then: [step] })).ok ? done : otherwise;
  const setControl = (op: string, value: object, done: string): Promise<string> =>
    change(
      { key: control, op, value: { paused: true } },
      { type: 'set', key: control, value },
      done,
      'Somebody else was quicker.',
    );
  return [
    isPaused
      ? {
          label: 'Resume',
          subject,
          run: () => setControl('=', { paused: false, at: Date.now() }, `${name} was resumed.`),
        }
      : { label: 'Pause', subject, run: () => setControl('!=', { paused: true }, `${name} is paused.`) },
    {
      label: 'Run now',
      subject,
      run: () =>
        change(
          { key: request, exists: false },
          { type: 'set', key: request, value: Date.now() },
          `A run of ${name} was requested.`,
          'A run is requested already.',
        ),
    },
    {
      label: 'Remove',
      subject,
      warning:
        'Its pause, its counts and its missed ticks are deleted. An instance that still runs it starts it again.',
      run: () =>
        change(
          { key: `${prefix}running`, exists: false },
          { type: 'deleteRange', prefix },
          `${name} was removed.`,
          `${name} has a run in progress, and was not removed.`,
        ),
    },
  ];
}
