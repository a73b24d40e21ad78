import { errorLine, recipeName } from '@raft/kv/internal';
import { query, timeouts } from '../api.js';
import type { Entry, Page, Read } from '../data/map.js';
import { counted, duration, number } from '../format.js';
import { allQueues, type ListedQueue } from '../jobs/all-queues.js';
import {
  fieldsOf,
  isPaused,
  lastErrorOf,
  leastOverdueMs,
  overdueMsOf,
  type Schedule,
  schedulesOf,
} from '../jobs/cron-state.js';
import { completedOf, type Job, nameOf, queueLink } from '../jobs/requests.js';

/** One kind of trouble with jobs. */
export interface Finding {
  readonly title: string;
  /** A healthy service has this at times too, so it is shown without a warning. */
  readonly mayBeNormal?: boolean;
  /** The page that lists all of them. */
  readonly href: string;
  /** The queues or schedules that have it, the worst first. */
  readonly cases: readonly Case[];
}

interface Case {
  readonly name: string;
  readonly href: string;
  readonly detail: string;
  readonly weight: number;
}

/** How many cases of a finding are shown. */
export const namedCases = 3;

/** A worker that was just woken is neither idle nor active. */
const leastWaitMs = 5_000;
/** No count tells retries from jobs that were pushed with a delay, so the jobs are read. These bound that work. */
const sample = { queues: 20, jobs: 20 };

/** The node's own state is recent enough, and reading it costs the leader nothing. */
const read: Read = async (asked) => (await query<never>(asked, 'local', timeouts.poll)).value;

async function cronKeys(): Promise<Entry[]> {
  const entries: Entry[] = [];
  for (let after: string | null = ''; after !== null;) {
    const page: Page = await read({ type: 'queue', read: 'recipes', kind: 'cron', limit: 1_000, after });
    entries.push(...page.entries);
    after = page.next;
  }
  return entries;
}

const shortError = (error: string): string => errorLine(error).slice(0, 120);

async function jobsOf({ queue }: ListedQueue, asked: object): Promise<readonly Job[]> {
  return (await read<{ jobs: readonly Job[] }>({ type: 'queue', ...queue, ...asked })).jobs;
}

/** Lets the reader tell a queue that makes progress from one that is stuck. */
async function lastSuccessOf(listed: ListedQueue): Promise<string> {
  const [newest] =
    listed.status.completed > 0 ? await jobsOf(listed, { read: 'newest', state: 'completed', limit: 1 }) : [];
  const at = newest && completedOf(newest).finishedAt;
  return at === undefined ? 'no success on record' : `last success ${duration(Math.max(0, Date.now() - at))} ago`;
}

async function retriesIn(queues: readonly ListedQueue[]): Promise<Case[]> {
  const candidates = queues
    .filter(({ status }) => !status.paused && status.delayed > 0 && status.failures > 0)
    .sort((a, b) => b.status.failures - a.status.failures);
  const cases: Case[] = [];
  for (const listed of candidates.slice(0, sample.queues)) {
    const { queue, status } = listed;
    const jobs = await jobsOf(listed, { read: 'jobs', state: 'delayed', limit: sample.jobs });
    const errors = jobs.flatMap(({ error }) => error ?? []);
    if (errors.length === 0) continue;
    const count =
      jobs.length < status.delayed
        ? `at least ${errors.length} of ${counted(status.delayed, 'delayed job')}`
        : counted(errors.length, 'job');
    const detail = `${count}; ${await lastSuccessOf(listed)}; ${shortError(errors[0]!)}`;
    cases.push({ name: nameOf(queue), href: queueLink(queue, 'delayed'), detail, weight: errors.length });
  }
  return cases;
}

function backlogsIn(queues: readonly ListedQueue[]): Promise<Case[]> {
  const cases = queues
    .filter(({ status }) => !status.paused && status.active > 0 && status.oldestAgeMs >= leastWaitMs)
    .filter(({ status }) => status.waiting > (status.heldJobs ?? 0))
    .sort((a, b) => b.status.oldestAgeMs - a.status.oldestAgeMs)
    .map(async (listed, i) => {
      const { waiting, oldestAgeMs } = listed.status;
      const success = i < namedCases ? `; ${await lastSuccessOf(listed)}` : '';
      const detail = `${counted(waiting, 'job')}, waiting for ${duration(oldestAgeMs)}${success}`;
      return { name: nameOf(listed.queue), href: queueLink(listed.queue, 'active'), detail, weight: oldestAgeMs };
    });
  return Promise.all(cases);
}

function scheduleCase({ name, prefix }: Schedule, detail: string, weight: number): Case {
  return { name, href: `#/schedules/${encodeURIComponent(recipeName(prefix))}`, detail, weight };
}

/** What has failed or is waiting in the queues and schedules of all namespaces. */
export async function loadFindings(): Promise<Finding[]> {
  const [queues, keys] = await Promise.all([allQueues(read), cronKeys()]);
  const unattended = queues
    .filter(({ status }) => !status.paused && status.active + status.idleWorkers === 0)
    .filter(({ status }) => status.oldestAgeMs >= leastWaitMs)
    .map(({ queue, status: { waiting, oldestAgeMs, pausedWorkers = 0 } }) => ({
      hasWorkers: pausedWorkers > 0,
      name: nameOf(queue),
      href: queueLink(queue),
      detail: `${counted(waiting, 'job')}, waiting for ${duration(oldestAgeMs)}`,
      weight: waiting,
    }));
  const dead = queues.map(({ queue, status }) => ({
    name: nameOf(queue),
    href: queueLink(queue, 'dead'),
    detail: number(status.dead),
    weight: status.dead,
  }));
  const held = queues.map(({ queue, status: { heldJobs = 0 } }) => ({
    name: nameOf(queue),
    href: queueLink(queue, 'dead'),
    detail: counted(heldJobs, 'job'),
    weight: heldJobs,
  }));
  const schedules = schedulesOf(keys).filter((one) => 'tick' in one.parts && !isPaused(one));
  const overdue = schedules.map((one) => scheduleCase(one, `by ${duration(overdueMsOf(one))}`, overdueMsOf(one)));
  // The next tick need not be overdue behind a hung run, because other instances skip it.
  const running = schedules.flatMap((one) => {
    const ageMs = Date.now() - Date.parse(String(fieldsOf(one.parts.last).startedAt));
    return 'running' in one.parts && ageMs >= leastOverdueMs ? scheduleCase(one, `for ${duration(ageMs)}`, ageMs) : [];
  });
  const failed = schedules.flatMap((one) => {
    const error = lastErrorOf(one);
    return error === undefined ? [] : scheduleCase(one, shortError(error), 1);
  });
  const [retries, backlogs] = await Promise.all([retriesIn(queues), backlogsIn(queues)]);
  return [
    { title: 'No worker', href: '#/queues', cases: worstFirst(unattended.filter((one) => !one.hasWorkers)) },
    {
      title: 'All workers are paused',
      href: '#/queues',
      cases: worstFirst(unattended.filter((one) => one.hasWorkers)),
    },
    { title: 'Held up by dead letters', href: '#/queues', cases: worstFirst(held) },
    { title: 'Dead letters', href: '#/queues', cases: worstFirst(dead) },
    { title: 'Overdue schedules', href: '#/schedules', cases: worstFirst(overdue) },
    { title: 'Last run failed', href: '#/schedules', cases: failed },
    { title: 'Failed, and waiting for a retry', href: '#/queues', cases: worstFirst(retries), mayBeNormal: true },
    { title: 'Waiting behind running jobs', href: '#/queues', cases: backlogs, mayBeNormal: true },
    { title: 'Still running', href: '#/schedules', cases: worstFirst(running), mayBeNormal: true },
  ].filter(({ cases }) => cases.length > 0);
}

const worstFirst = (cases: readonly Case[]): Case[] =>
  cases.filter(({ weight }) => weight > 0).sort((a, b) => b.weight - a.weight);
