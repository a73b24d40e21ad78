/** The subcommands of `raft queue` that add jobs, at once or on a schedule. */
import type { JobOptions, JobSchedule, SchedulePage } from '@raft/coordination';
import { type Command, InvalidArgumentError } from 'commander';
import { numberFromZero, wholeMilliseconds, wholeNumber } from '../arguments.js';
import { date } from '../output/times.js';
import { givenValue } from '../values/given.js';
import { jsonSlack } from '../values/size-limit.js';
import { type AddSubcommand, clipped, printed, type QueueUse, wrong } from './queue-use.js';

interface JobFlags extends JobOptions {
  readonly file?: string;
  readonly string?: boolean;
  readonly delay?: number;
  readonly runTimeout?: number;
  readonly timeZone?: string;
}

function dateOf(text: string): number {
  const [, day] = /^(\d{4}-\d\d-\d\d)T.+(?:Z|[+-]\d\d:\d\d)$/.exec(text) ?? [];
  const time = Date.parse(text);
  // Date.parse reads 30 February as a day in March.
  if (day !== undefined && time >= 0 && new Date(day).toISOString().startsWith(day)) return time;
  throw new InvalidArgumentError('It must be a date with a time zone, such as 2030-01-31T09:00:00Z.');
}

function integer(text: string): number {
  if (/^-?\d{1,10}$/.test(text)) return Number(text);
  throw new InvalidArgumentError('It must be an integer.');
}

async function givenJob(
  { invocation }: QueueUse,
  text: string | undefined,
  flags: JobFlags,
): Promise<[value: unknown, options: JobOptions]> {
  const { file, string = false, delay, runTimeout, ...rest } = flags;
  const how = { ...(file !== undefined && { file }), string, json: false, bytes: false };
  const { value, encoding } = await givenValue(text, how, invocation, jsonSlack);
  const options = { ...rest, ...(delay && { delayMs: delay }), runTimeoutMs: runTimeout };
  if (encoding === undefined) return [value, options];
  return [encoding === 'json' ? JSON.parse(String(value)) : Buffer.from(String(value), 'base64'), options];
}

async function push(use: QueueUse, text: string | undefined, flags: JobFlags): Promise<undefined> {
  const { name, queue, call, invocation } = use;
  const [value, options] = await givenJob(use, text, flags);
  if (await use.isDryWrite(`push a job to queue '${name}'`, async () => queue.pushStep(value, options))) return;
  const id = await queue.push(value, { ...options, ...call });
  invocation.print.one('job-pushed', { name, id }, id);
}

async function schedule(
  use: QueueUse,
  id: string,
  expression: string,
  text: string | undefined,
  flags: JobFlags,
): Promise<undefined> {
  const { name, queue, call, invocation } = use;
  const [value, options] = await givenJob(use, text, flags);
  const check = async (): Promise<unknown> =>
    (await import('@raft/coordination/internal')).scheduleRuleOf(id, expression, flags.timeZone ?? 'UTC', Date.now());
  if (await use.isDryWrite(`store schedule '${id}' of queue '${name}'`, check)) return;
  await queue.schedule(id, expression, value, { ...options, ...call });
  const nextTick = (await queue.getSchedule(id, call))?.nextTick;
  invocation.print.one('job-scheduled', { name, id, nextTick }, `stored; its next job is due at ${date(nextTick)}`);
}

async function unschedule({ name, queue, call, invocation, isDryWrite }: QueueUse, id: string): Promise<undefined> {
  if ((await queue.getSchedule(id, call)) === null) {
    throw wrong(`queue '${name}' has no schedule '${id}'. raft queue schedules shows the ids`);
  }
  const what = `remove schedule '${id}' of queue '${name}'`;
  if ((await isDryWrite(what)) || !(await invocation.confirms(what))) return;
  await queue.unschedule(id, call);
  invocation.print.one('job-unscheduled', { name, id }, 'removed; the jobs that it has pushed stay');
}

async function listSchedules(
  { queue, call, invocation }: QueueUse,
  flags: { limit: number; after?: string },
): Promise<undefined> {
  const found: JobSchedule<unknown>[] = [];
  let after: string | null | undefined = flags.after;
  while (after !== null && found.length < flags.limit) {
    const page: SchedulePage<unknown> = await queue.schedules({
      ...call,
      after,
      limit: Math.min(1_000, flags.limit - found.length),
    });
    found.push(...page.schedules.map(printed));
    after = page.next;
  }
  invocation.print.rows('job-schedules', found, {
    columns: {
      id: ({ id }) => id,
      expression: ({ expression }) => expression,
      zone: ({ timeZone }) => timeZone,
      next: ({ nextTick }) => date(nextTick),
      value: ({ value }) => clipped(JSON.stringify(value)),
    },
  });
  if (after !== null) invocation.io.noteLine(`there are more: continue with --after '${after}', or raise --limit`);
}

function withJob(command: Command): Command {
  return command
    .argument('[value]', 'JSON, or else a string')
    .option('--file <file>', 'read the value from this file; - is standard input')
    .option('--string', 'the value is a string, even if it looks like JSON')
    .option('--run-timeout <duration>', 'a run fails after this time', wholeMilliseconds)
    .option('--attempts <count>', 'the job is a dead letter after this many failures', wholeNumber)
    .option('--max-stalls <count>', 'how many expired claims the job survives', numberFromZero)
    .option('--priority <number>', 'a higher one goes first', integer)
    .option('--group <group>', 'the jobs of a group run one at a time')
    .option('--dedupe-key <key>', 'add nothing while an unfinished job has this key');
}

export function addPushCommands(add: AddSubcommand): void {
  withJob(add('push', 'add a job, and print its id', push))
    .option('--id <id>', 'a custom id; add nothing while that job or its record is kept')
    .option('--run-at <date>', 'the job is due then, such as 2030-01-31T09:00:00Z', dateOf)
    .option('--delay <duration>', 'the job is due after this time', wholeMilliseconds);
  const scheduling = add('schedule', 'store or replace a schedule that pushes a job at each tick', schedule);
  withJob(scheduling.argument('<id>').argument('<expression>', 'a cron expression')).option(
    '--time-zone <zone>',
    'an IANA name (else UTC)',
  );
  add('unschedule', 'remove a schedule', unschedule).argument('<id>');
  add('schedules', 'list the schedules of a queue', listSchedules)
    .option('--limit <count>', 'the most schedules', wholeNumber, 100)
    .option('--after <id>', 'begin after this schedule');
}
