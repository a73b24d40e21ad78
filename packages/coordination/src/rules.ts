/** What each call takes. `OptionRules` says which unknown names are rejected, and which only cause a warning. */
import { callRules, OptionRules } from '@raft/core';

const { none, signal, call, apply, read } = callRules;

const holding = signal.with({
  types: { ttlMs: 'unknown' },
  requests: [
    { option: 'ttlMs', names: /^(duration|lease\w*|stale|hold\w*)$/ },
    { option: 'permits', names: /^(permit|limit|max|count|size|slot|capacity|concurrency)$/ },
    { option: 'value', names: /^(value|data|metadata|owner|identity|candidate)$/ },
    {
      names:
        /^(reentrant|shared|mode|ifavailable|(non)?block(ing)?|nowait|try|steal|retry\w*|on(lost|elected|compromised))$/,
    },
  ],
});
const waiting = holding.with({ types: { timeoutMs: 'unknown' } });

/** The rules for the options of each function and method. */
export const rules = {
  lock: waiting.with({ call: 'lock' }),
  withLock: waiting.with({ call: 'withLock' }),
  tryLock: holding.with({ call: 'tryLock', requests: [{ names: /^timeout$/, advice: 'it does not wait; use lock' }] }),
  readWriteLock: none.with({
    call: 'readWriteLock',
    requests: [{ names: /^(ttl|timeout|signal|mode)$/, advice: 'call read or write, which take the options' }],
  }),
  read: waiting.with({ call: 'read' }),
  write: waiting.with({ call: 'write' }),
  tryRead: holding.with({ call: 'tryRead', requests: [{ names: /^timeout$/, advice: 'it does not wait; use read' }] }),
  tryWrite: holding.with({
    call: 'tryWrite',
    requests: [{ names: /^timeout$/, advice: 'it does not wait; use write' }],
  }),
  listReadWriteLocks: none.with({ call: 'listReadWriteLocks' }),
  semaphore: waiting.with({ call: 'semaphore', types: { permits: 'unknown' } }),
  elect: waiting.with({ call: 'elect', types: { value: 'unknown' } }),
  campaign: holding.with({
    call: 'campaign',
    types: { value: 'unknown' },
    requests: [{ names: /^timeout$/, advice: 'end the loop with a signal, or use elect' }],
  }),
  release: none.with({ call: 'release' }),
  leaderOf: read.with({ call: 'leaderOf' }),
  watchLeader: signal.with({ call: 'watchLeader', requests: [{ names: /^(from|initial|consistency|minindex)$/ }] }),

  counter: none.with({ call: 'counter' }),
  add: apply.with({ call: 'add', requests: [{ names: /^(by|min|max|initial)$/ }] }),
  get: read.with({ call: 'get' }),
  reset: apply.with({
    call: 'reset',
    requests: [{ names: /^(to|value|initial)$/, advice: 'it sets the counter to 0' }],
  }),

  rateLimit: call.with({
    call: 'rateLimit',
    types: { limit: 'unknown', windowMs: 'unknown', cost: 'unknown' },
    requests: [
      { option: 'limit', names: /^(max|point)$/ },
      { option: 'windowMs', names: /^(interval|period|duration|per)$/ },
      { option: 'cost', names: /^(weight|token|amount|count|n)$/ },
      { names: /^reset$/, advice: 'call rateLimit.reset(kv, name)' },
      { names: /^(burst|key|block\w*|session)$/ },
    ],
  }),
  resetRateLimit: call.with({
    call: 'rateLimit.reset',
    requests: [{ names: /^(limit|window|cost|session)$/, advice: 'it resets all limits of the name' }],
  }),

  cron: none.with({
    call: 'cron',
    types: {
      timeZone: 'string',
      missed: 'unknown',
      graceMs: 'unknown',
      ttlMs: 'unknown',
      timeoutMs: 'unknown',
      onError: 'function',
    },
    requests: [
      { option: 'timeZone', names: /^(tz|zone|utc(offset)?)$/ },
      { option: 'missed', names: /^(catchup|misfire\w*|\w*missed\w*)$/ },
      { option: 'onError', names: /^(catch|errorhandler)$/ },
      { names: /^signal$/, advice: 'call stop() to end the job' },
      {
        names:
          /^(immediate(ly)?|runon\w+|(start|stop|end)(at|date)?|scheduled|paused|(allow)?overlap|max(run|execution)|jitter|on(tick|complete))$/,
      },
    ],
  }),
  cronSchedule: none.with({ call: 'cronSchedule' }),
  listSchedules: read.with({ call: 'listSchedules' }),
  pauseSchedule: apply.with({ call: 'pause', requests: [{ names: /^(until|for|duration)$/ }] }),
  resumeSchedule: apply.with({ call: 'resume', requests: [{ names: /^(catchup|missed|from)$/ }] }),
  runNow: apply.with({ call: 'runNow', requests: [{ names: /^(wait|force|tick|at|delay)$/ }] }),
  removeSchedule: apply.with({ call: 'remove', requests: [{ names: /^force$/ }] }),
  scheduleStatus: read.with({ call: 'status' }),
  lastRun: read.with({ call: 'lastRun' }),
  nextTick: new OptionRules({ call: 'nextTick' }),
  stop: none.with({ call: 'stop', requests: [{ names: /^(force|graceful)$/ }] }),

  nodeCronCoordinator: none.with({ call: 'nodeCronCoordinator' }),
};

/**
 * For a method without parameters that is often a callback, as in `process.once('SIGTERM', stop)`. Only what looks like options
 * is checked, because the method must work whatever else it is called with.
 */
export function checkCallback(method: OptionRules, argument: unknown): void {
  if (argument?.constructor === Object) method.check(argument);
}
