import type { JobInfo, JobState, Queue, QueueStatus } from '@raft/coordination';
import { RaftError } from '@raft/core';
import { type Command, Option } from 'commander';
import { wholeNumber } from '../arguments.js';
import { type MapUse, withMap } from '../map.js';
import type { View } from '../output/printer.js';
import { date, span } from '../output/times.js';
import type { Shell } from '../shell.js';

interface QueueUse extends MapUse {
  readonly name: string;
  readonly queue: Queue<unknown>;
}

const states = ['waiting', 'delayed', 'active', 'dead'] as const satisfies readonly JobState[];
const jobsPerPage = 1_000;

const jobs = (count: number): string => `${count} ${count === 1 ? 'job' : 'jobs'}`;
const wrong = (problem: string): RaftError => new RaftError('RAFT_VALIDATION', problem);

function clipped(text: string | undefined): string | undefined {
  return text !== undefined && text.length > 60 ? `${text.slice(0, 59)}…` : text;
}

/** Bytes are printed as `raft kv` prints them. */
function printed(job: JobInfo<unknown>): JobInfo<unknown> & { readonly encoding?: 'base64' } {
  const { value } = job;
  return value instanceof Uint8Array
    ? { ...job, value: Buffer.from(value).toString('base64'), encoding: 'base64' }
    : job;
}

const queueView: View<QueueStatus> = {
  columns: {
    name: ({ name }) => name,
    state: ({ paused }) => (paused ? 'paused' : 'running'),
    ...Object.fromEntries(states.map((state) => [state, (status: QueueStatus) => status[state]])),
    oldest: ({ waiting, oldestAgeMs }) => (waiting > 0 ? span(oldestAgeMs) : null),
    failures: ({ failures }) => failures,
  },
  wide: {
    'idle workers': ({ idleWorkers }) => idleWorkers,
    concurrency: ({ limits }) => limits.concurrency,
    rate: ({ limits: { rate } }) => rate && `${rate.limit} per ${rate.windowMs}ms`,
  },
};

const jobView: View<JobInfo<unknown>> = {
  columns: {
    id: ({ id }) => id,
    attempts: ({ attempt, attempts }) => (attempts === undefined ? attempt : `${attempt}/${attempts}`),
    pushed: ({ pushedAt }) => date(pushedAt),
    value: ({ value }) => clipped(JSON.stringify(value)),
    error: ({ error }) => clipped(error?.split('\n')[0]),
  },
  wide: {
    priority: ({ priority }) => priority,
    group: ({ group }) => group,
    due: ({ dueAt }) => date(dueAt),
    failed: ({ failedAt }) => date(failedAt),
    worker: ({ worker }) => worker,
  },
};

async function listAll({ kv, call, invocation }: MapUse): Promise<undefined> {
  const { listQueues } = await import('@raft/coordination');
  invocation.print.rows('queues', await listQueues(kv, call), queueView);
}

async function listJobs({ queue, call, invocation }: QueueUse, state: JobState, limit: number): Promise<undefined> {
  const found: JobInfo<unknown>[] = [];
  let next: string | null = null;
  do {
    const place = { limit: Math.min(jobsPerPage, limit - found.length), ...(next !== null && { after: next }) };
    const page: Awaited<ReturnType<typeof queue.list>> = await queue.list(state, { ...place, ...call });
    found.push(...page.jobs.map(printed));
    next = page.next;
  } while (next !== null && found.length < limit);
  invocation.print.rows('jobs', found, jobView);
  if (next !== null) invocation.io.noteLine(`these are the first ${jobs(limit)}; --limit shows more`);
}

/** A queue needs no creating, so a mistyped name would otherwise pass for an empty queue. */
async function statusOf({ name, queue, call, invocation }: QueueUse): Promise<QueueStatus> {
  const status = await queue.status(call);
  const { paused, idleWorkers, failures, limits } = status;
  if (
    ![paused, idleWorkers, failures, limits.concurrency, limits.rate, ...states.map((state) => status[state])].some(
      Boolean,
    )
  )
    invocation.io.noteLine(`queue '${name}' has no jobs and no workers; raft queue list shows the names in use`);
  return status;
}

async function jobOf({ name, queue, call }: QueueUse, id: string): Promise<JobInfo<unknown>> {
  const job = await queue.get(id, call);
  if (job === null) throw wrong(`queue '${name}' has no job ${id}: it is finished, was removed, or never existed`);
  return job;
}

async function show(use: QueueUse, id: string | undefined): Promise<undefined> {
  const { print } = use.invocation;
  if (id === undefined) {
    const status = await statusOf(use);
    const fields = Object.entries({ ...queueView.columns, ...queueView.wide }).map(([name, cell]) => [
      name,
      cell(status),
    ]);
    print.one('queue', print.isStructured ? status : Object.fromEntries(fields));
    return;
  }
  const job = printed(await jobOf(use, id));
  if (print.data('job', job)) return;
  const { error, ...fields } = job;
  const dates = { pushedAt: date(job.pushedAt), dueAt: date(job.dueAt), failedAt: date(job.failedAt) };
  print.one('job', { ...fields, value: JSON.stringify(job.value), ...dates });
  if (error !== undefined) print.one('job', {}, ['', 'LAST ERROR', ...error.split('\n')]);
}

async function setPaused(use: QueueUse, paused: boolean): Promise<undefined> {
  const { name, queue, call } = use;
  await statusOf(use);
  if (await use.isDryWrite(`${paused ? 'pause' : 'resume'} queue '${name}'`)) return;
  await (paused ? queue.pause(call) : queue.resume(call));
  use.invocation.print.one('queue-paused', { name, paused }, paused ? 'paused; active jobs go on' : 'resumed');
}

/** Returns how many jobs it has changed. */
async function changeEach(ids: readonly string[], change: (id: string) => Promise<boolean>): Promise<number> {
  let count = 0;
  for (const id of new Set(ids)) count += Number(await change(id));
  return count;
}

async function retry(use: QueueUse, ids: readonly string[], all: boolean): Promise<undefined> {
  const { name, queue, call } = use;
  if (all === ids.length > 0) throw wrong('give either the ids of jobs, or --all for all dead jobs');
  for (const id of ids) {
    const { state } = await jobOf(use, id);
    if (state !== 'dead' && state !== 'delayed')
      throw wrong(`job ${id} is ${state}; only a dead or delayed one can be retried`);
  }
  if (await use.isDryWrite(`retry ${jobs(all ? (await statusOf(use)).dead : ids.length)} of queue '${name}'`)) return;
  const count = await (all ? queue.retryAll(call) : changeEach(ids, (id) => queue.retry(id, call)));
  use.invocation.print.one('jobs-retried', { name, count }, `retried ${jobs(count)}`);
}

async function remove(use: QueueUse, ids: readonly string[], state: JobState | undefined): Promise<undefined> {
  const { name, queue, call, invocation } = use;
  if ((state !== undefined) === ids.length > 0)
    throw wrong('give either the ids of jobs, or --state for all jobs in one');
  for (const id of ids) await jobOf(use, id);
  const which = state === undefined ? jobs(ids.length) : `all ${state} jobs (now ${(await statusOf(use))[state]})`;
  const what = `remove ${which} of queue '${name}' for good`;
  if ((await use.isDryWrite(what)) || !(await invocation.confirms(what))) return;
  const count = await (state === undefined
    ? changeEach(ids, (id) => queue.remove(id, call))
    : queue.removeAll(state, call));
  invocation.print.one('jobs-removed', { name, count }, `removed ${jobs(count)}`);
}

/** Commands for the queues of `@raft/coordination`. */
export function addQueueCommands(program: Command, { io, act }: Shell): void {
  const withQueue = (command: Command, name: string, work: (use: QueueUse) => Promise<undefined>) =>
    withMap(command, io, async (use) =>
      work({ ...use, name, queue: (await import('@raft/coordination')).queue<unknown>(use.kv, name) }),
    );
  const stateOption = (description: string): Option => new Option('--state <state>', description).choices(states);
  const parent = program.command('queue').description('inspect and control job queues');
  const add = (verb: string, description: string): Command =>
    parent.command(verb).argument('<name>').description(description);
  parent
    .command('list')
    .argument('[name]')
    .addOption(stateOption('the state of the jobs (else waiting)'))
    .option('--limit <count>', 'the most jobs (else 100)', wholeNumber)
    .description('list the queues, or the jobs of one')
    .action(
      act((name: string | undefined, { state, limit }: { state?: JobState; limit?: number }, command: Command) => {
        if (name === undefined && (state ?? limit) !== undefined)
          throw wrong('--state and --limit need the name of a queue');
        if (name === undefined) return withMap(command, io, listAll);
        return withQueue(command, name, (use) =>
          statusOf(use).then(() => listJobs(use, state ?? 'waiting', limit ?? 100)),
        );
      }),
    );
  add('show', 'show a queue, or one job with its value and its last error')
    .argument('[id]')
    .action(
      act((name: string, id: string | undefined, _, command: Command) =>
        withQueue(command, name, (use) => show(use, id)),
      ),
    );
  for (const [verb, description] of Object.entries({
    pause: 'hand out no jobs until it is resumed',
    resume: 'hand out jobs again',
  }))
    add(verb, description).action(
      act((name: string, _, command: Command) => withQueue(command, name, (use) => setPaused(use, verb === 'pause'))),
    );
  add('retry', 'give dead jobs their attempts again, or make delayed ones due')
    .argument('[ids...]')
    .option('--all', 'all dead jobs', false)
    .action(
      act((name: string, ids: string[], { all }: { all: boolean }, command: Command) =>
        withQueue(command, name, (use) => retry(use, ids, all)),
      ),
    );
  add('remove', 'delete jobs')
    .argument('[ids...]')
    .addOption(stateOption('all jobs in this state'))
    .action(
      act((name: string, ids: string[], { state }: { state?: JobState }, command: Command) =>
        withQueue(command, name, (use) => remove(use, ids, state)),
      ),
    );
}
