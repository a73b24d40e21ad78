import { invalidArgument } from '@raft/base/helpers';
import type { CronRun, CronSchedule, CronStatus } from '@raft/coordination';
import type { Command } from 'commander';
import { type MapUse, withMap } from '../map.js';
import { date, span } from '../output/times.js';
import { listedName, locate, namespacesWith } from '../recipe-names.js';
import type { Shell } from '../shell.js';

interface Found {
  readonly schedule: CronSchedule;
  readonly status: CronStatus;
}

/** A tick is claimed within moments, so a shorter delay means nothing. */
const leastOverdueMs = 5_000;

function stateOf({ paused, lastRun, overdueMs }: CronStatus): string {
  if (lastRun?.state === 'running') return paused ? 'paused, running' : 'running';
  if (paused) return 'paused';
  return overdueMs >= leastOverdueMs ? `overdue ${span(overdueMs)}` : 'idle';
}

function runText(run: CronRun | null): string | null {
  if (run === null) return null;
  const { state, startedAt, instance, manual, error } = run;
  const text = `${state}, started ${date(startedAt)} on ${instance}${manual ? ' on request' : ''}`;
  return error === undefined ? text : `${text}: ${error}`;
}

async function list(use: MapUse): Promise<undefined> {
  const { listSchedules } = await import('@raft/coordination');
  const all: CronStatus[] = [];
  for await (const kv of namespacesWith(use, 'cron')) {
    for (const status of await listSchedules(kv, use.call)) {
      all.push({ ...status, name: listedName(use.kv, 'cron', status.name, kv.prefix) });
    }
  }
  use.invocation.print.rows('schedules', all, {
    columns: {
      name: ({ name }) => name,
      expression: ({ expression }) => expression,
      zone: ({ timeZone }) => timeZone,
      state: stateOf,
      next: ({ nextTicks }) => date(nextTicks[0]),
      last: ({ lastRun }) => date(lastRun?.startedAt),
      result: ({ lastRun }) => lastRun?.state,
    },
    wide: {
      runs: ({ runs }) => runs,
      failures: ({ failures }) => failures,
      missed: ({ missedTicks }) => missedTicks,
      instance: ({ lastRun }) => lastRun?.instance,
    },
  });
}

async function find(use: MapUse, name: string): Promise<Found> {
  const found = await locate(use, 'cron', name);
  const schedule = (await import('@raft/coordination')).cronSchedule(found.kv, found.name);
  const status = await schedule.status(use.call);
  if (status !== null) return { schedule, status: { ...status, name } };
  throw invalidArgument(`there is no schedule '${name}'. raft cron list shows the names`);
}

async function show({ invocation: { print } }: MapUse, { status }: Found): Promise<undefined> {
  if (print.data('schedule', status)) return;
  print.one('schedule', {
    name: status.name,
    expression: status.expression,
    zone: status.timeZone,
    state: stateOf(status) + (status.runRequested ? '; a run is requested' : ''),
    'next ticks': status.nextTicks.map(date).join(' ') || null,
    'last run': runText(status.lastRun),
    'last failure': runText(status.lastFailure),
    runs: status.runs,
    failures: status.failures,
    'missed ticks': status.missedTicks,
  });
}

function setPaused(paused: boolean) {
  return async (use: MapUse, { schedule, status }: Found): Promise<undefined> => {
    const { name } = status;
    if (await use.isDryWrite(`${paused ? 'pause' : 'resume'} schedule '${name}'`)) return;
    await (paused ? schedule.pause(use.call) : schedule.resume(use.call));
    use.invocation.print.one('schedule-paused', { name, paused }, paused ? 'paused' : 'resumed');
  };
}

async function run(use: MapUse, { schedule, status }: Found): Promise<undefined> {
  const { name } = status;
  if (await use.isDryWrite(`ask for a run of schedule '${name}'`)) return;
  await schedule.runNow(use.call);
  const text = 'requested; one instance runs it as soon as it can, and raft cron show gives the result';
  use.invocation.print.one('run-requested', { name }, text);
}

async function remove({ call, invocation, isDryWrite }: MapUse, { schedule, status }: Found): Promise<undefined> {
  const { name, lastRun } = status;
  if (lastRun?.state === 'running') {
    throw invalidArgument(`schedule '${name}' has a run in progress: wait until it has ended`);
  }
  const what = `remove schedule '${name}', with its pause, its counts and its missed ticks`;
  if ((await isDryWrite(what)) || !(await invocation.confirms(what))) return;
  await schedule.remove(call);
  invocation.print.one('schedule-removed', { name }, 'removed; an instance that still runs it starts it again');
}

/** Commands for the schedules of `cron` from `@raft/coordination`. */
export function addCronCommands(program: Command, { io, act }: Shell): void {
  const cron = program.command('cron').description('inspect and control cron schedules');
  cron
    .command('list')
    .description('list the schedules, with their next and last runs')
    .action(act((_, command: Command) => withMap(command, io, list)));
  for (const [verb, description, work] of [
    ['show', 'show the next ticks, the last run and the last failure', show],
    ['pause', 'run no tick until it is resumed', setPaused(true)],
    ['resume', 'continue with the next tick', setPaused(false)],
    ['run', 'ask for one run now', run],
    ['remove', 'delete what is stored of a schedule that is no longer used', remove],
  ] as const) {
    cron
      .command(verb)
      .argument('<name>')
      .description(description)
      .action(
        act((name: string, _, command: Command) =>
          withMap(command, io, async (use) => work(use, await find(use, name))),
        ),
      );
  }
}
