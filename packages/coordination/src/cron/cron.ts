// biome-ignore-all lint/complexity/noArguments: rejects surplus arguments without declaring them.

import { detached, invalidArgument } from '@raft/core/internal';
import { Schedule } from '../calendar/schedule.js';
import { type Kv, prefixOf } from '../keys.js';
import { checkKv, defaultTtlMs } from '../options.js';
import { checkCallback, rules } from '../rules.js';
import { controlsOf } from './controls.js';
import { Instance } from './instance.js';
import { Reporter } from './reporter.js';
import { Stored } from './stored.js';
import type { CronContext, CronJob, CronOptions, CronSteps } from './types.js';

/**
 * Runs `job` at each tick of `expression`, on one of the instances that call this with the same name. Runs do not
 * overlap.
 *
 * @example
 * ```ts
 * import { cron } from '@raft/coordination';
 *
 * cron(kv, 'reminder', '0 7 * * MON-FRI', ({ signal }) => sendMail('team@example.com', signal), {
 *   timeZone: 'Europe/Berlin',
 * });
 * ```
 */
export function cron(
  kv: Kv,
  name: string,
  expression: string,
  job: ((context: CronContext) => unknown) | CronSteps,
  options: CronOptions = {},
): CronJob {
  checkKv(kv);
  const given = rules.cron.check(options, arguments[5]) ?? {};
  const { timeZone = 'UTC', missed = 'skip', graceMs = 30_000, ttlMs = defaultTtlMs, timeoutMs } = given;
  const prefix = prefixOf('cron', name);
  const schedule = new Schedule(expression, timeZone, name, kv.clock.wallNow());
  checkJob(job, timeoutMs);
  if (!['skip', 'once', 'all'].includes(missed)) {
    throw invalidArgument(`missed must be skip, once or all, not '${missed}'`);
  }
  const reporter = new Reporter(name, given.onError ?? undefined);
  const overloadGraceMs = missed === 'skip' ? (given.graceMs ?? Infinity) : Infinity;
  const setup = { kv, name, prefix, schedule, missed, graceMs, overloadGraceMs, ttlMs, timeoutMs, reporter };
  const instance = detached(() => new Instance(setup, job));
  return {
    ...controlsOf(kv, name, false),
    async lastRun(options) {
      return (await Stored.read(kv, prefix, rules.lastRun.check(options, arguments[1]))).run('last');
    },
    nextTick() {
      rules.nextTick.check(undefined, arguments[0]);
      return new Date(instance.nextTick());
    },
    async stop() {
      checkCallback(rules.stop, arguments[0]);
      return instance.stop();
    },
    [Symbol.asyncDispose]: () => instance.stop(),
  };
}

function checkJob(job: unknown, timeoutMs: number | undefined): void {
  if (typeof job === 'function') return;
  const { steps, ...others } = Object(job);
  if (typeof steps !== 'function' || Object.keys(others).length > 0) {
    throw invalidArgument(
      'the job must be a function, or { steps } with a function: cron(kv, name, expression, job, options)',
    );
  }
  if (timeoutMs !== undefined) {
    throw invalidArgument('steps take no timeoutMs, because they are applied with the claim');
  }
}
