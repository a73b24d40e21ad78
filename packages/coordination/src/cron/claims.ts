/** The transactions that claim a run and record its outcome. */

import { once } from 'node:events';
import { type ApplyOptions, RaftError } from '@raft/base';
import { invalidArgument } from '@raft/base/helpers';
import type { KvCondition } from '@raft/kv';
import { withOwnValue } from '@raft/kv/internal';
import { thisProcess } from '../keys.js';
import { revokeQuietly } from '../locks/line.js';
import { despiteOverload, type Patience, urgent } from '../overload.js';
import { Scope } from '../waiting.js';
import type { Claim } from './planner.js';
import { messageOf } from './reporter.js';
import { perform } from './run.js';
import type { Setup, Stop } from './setup.js';
import { iso, type Step, type Stored } from './stored.js';
import type { CronContext, CronRun, CronSteps } from './types.js';

/** Errors that would recur however often the same steps were sent. */
const lastingCodes: readonly string[] = [
  'RAFT_INVALID_COMMAND',
  'RAFT_COMMAND_REJECTED',
  'RAFT_COMMAND_TOO_LARGE',
  'RAFT_LIMIT_EXCEEDED',
  'RAFT_LEASE_EXPIRED',
];

/** A distant tick would overflow a timer. The outcome's own timeout ends long before this. */
const maxInOrderMs = 3_600_000;

export async function claimAndRun(
  setup: Setup,
  job: (context: CronContext) => unknown,
  stored: Stored,
  claim: Claim,
  { stopping, aborting }: Stop,
): Promise<void> {
  const { kv, prefix, ttlMs } = setup;
  const grant = (call?: ApplyOptions) => kv.grant({ ttlMs, renew: true, ...call });
  const lease = await despiteOverload(kv, grant, { ...urgent, signal: stopping }, patienceFor(setup, claim, stopping));
  try {
    using _running = lease.inUse();
    stopping.throwIfAborted();
    lease.ignoreStop();
    // The run counts from here: a stop during the claim must not abort a signal that the job is about to follow.
    using inProgress = new DisposableStack();
    const { wasInterrupted } = inProgress.use(kv.holdings.runs.begin());
    const start = async (call?: ApplyOptions) => {
      const run = runOf(setup, claim);
      const running = { ...stored.set('running', run.instance), lease: lease.id };
      const then = [...begin(stored, claim), running, stored.set('last', run)];
      return { run, ...(await kv.txn({ if: conditionsOf(stored, claim), then }, call)) };
    };
    // The transaction gets no signal, so `stop` cannot abort it: a tick that is claimed must run.
    const { run, ok, index } = await despiteOverload(kv, start, urgent, patienceFor(setup, claim, stopping));
    if (!ok) return;
    lease.signal.throwIfAborted();
    const outcome = await perform(setup, job, claim, run, { aborting, leased: lease.signal, wasInterrupted });
    inProgress.dispose();
    const record = {
      if: [{ key: `${prefix}last`, version: index }],
      then: [...end(stored, { ...run, ...outcome, finishedAt: iso(kv.clock.wallNow()) }), stored.delete('running')],
    };
    await recordOutcome(setup, (call) => kv.txn(record, call), stopping);
  } finally {
    await revokeQuietly(lease, urgent);
  }
}

/**
 * The outcome keeps its place behind the handler's writes until the next tick is due, which would have to wait for it.
 * Then it is also sent as an urgent command. Its condition lets only one of the two apply.
 */
async function recordOutcome(
  { kv, schedule }: Setup,
  send: (call: ApplyOptions | undefined) => Promise<unknown>,
  stopping: AbortSignal,
): Promise<void> {
  const { clock } = kv;
  const now = clock.wallNow();
  using pending = new Scope();
  const sent = despiteOverload(kv, send, undefined, { until: stopping });
  pending.abortAfter(clock, Math.min(schedule.after(now) - now, maxInOrderMs), () => null);
  const overtaken = once(pending.signal, 'abort').then(() => send(urgent));
  await Promise.race([sent, overtaken.catch(() => sent)]);
}

/** One transaction claims the tick and applies the steps, so it needs no lease. */
export async function claimWithSteps(
  setup: Setup,
  job: CronSteps,
  stored: Stored,
  claim: Claim,
  stopping: AbortSignal,
): Promise<void> {
  const { kv, reporter } = setup;
  const started = runOf(setup, claim);
  const commit = async (run: Pick<CronRun, 'state' | 'error'>, steps: readonly Step[]): Promise<boolean> => {
    const record = end(stored, { ...started, ...run, finishedAt: started.startedAt });
    const txn = { if: conditionsOf(stored, claim), then: [...steps, ...begin(stored, claim), ...record] };
    // Not urgent at first: the steps must follow the writes that this client has called before.
    return (await despiteOverload(kv, (call) => kv.txn(txn, call), undefined, patienceFor(setup, claim, stopping))).ok;
  };
  let steps: readonly Step[] | undefined;
  try {
    steps = stepsOf(job, claim);
    await commit({ state: 'succeeded' }, steps);
  } catch (error) {
    if (steps !== undefined && !lastingCodes.includes(RaftError.from(error).code)) throw error;
    if (await commit({ state: 'failed', error: messageOf(error) }, [])) reporter.report(error);
  }
}

function patienceFor({ kv, overloadGraceMs }: Setup, { tick, isManual }: Claim, until: AbortSignal): Patience {
  return { until, forMs: isManual ? undefined : tick + overloadGraceMs - kv.clock.wallNow() };
}

function stepsOf(job: CronSteps, { tick, token }: Claim): readonly Step[] {
  const steps = job.steps({ tick: new Date(tick), token });
  if (Array.isArray(steps)) return steps.map((step, i) => withOwnValue(step, `then[${i}].value`));
  // If `steps` was async, prevent an unhandled rejection.
  Promise.resolve(steps).catch(() => {});
  throw invalidArgument('steps must return an array of the steps of a transaction, and cannot be async');
}

function runOf({ kv }: Setup, { tick, isManual }: Claim): CronRun {
  const startedAt = iso(kv.clock.wallNow());
  return { tick: iso(tick), startedAt, state: 'running', instance: thisProcess(), ...(isManual && { manual: true }) };
}

function conditionsOf(stored: Stored, { isManual }: Claim): KvCondition<never>[] {
  return isManual ? stored.unchanged('running', 'last', 'request') : stored.unchanged('running', 'last');
}

/**
 * The writes that start a run. If the previous run's process died before recording an outcome, they record that run as
 * a failure.
 */
function begin(stored: Stored, { steps }: Claim): Step[] {
  const last = stored.run('last');
  const failure = last?.state === 'interrupted' ? [stored.set('failure', last), stored.count('failures')] : [];
  return [...steps, stored.count('runs'), ...failure];
}

function end(stored: Stored, run: CronRun): Step[] {
  if (run.state !== 'failed') return [stored.set('last', run)];
  const failures = stored.run('last')?.state === 'interrupted' ? 2 : 1;
  return [stored.set('last', run), stored.set('failure', run), stored.count('failures', failures)];
}
