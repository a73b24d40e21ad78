/** The options of each call. `OptionRules` says which unknown names are rejected, and which only cause a warning. */
import { callRules, OptionRules } from '@raft/core';

const { none, signal, call, apply, read } = callRules;

const positive = { min: 1 };
/** A shorter lease would be lost before its first renewal. Such a value is usually meant as seconds. */
const ttlMs = { min: 100, unit: 'milliseconds' };

const holding = signal.with({
  types: { ttlMs },
  lacks: {
    'duration lease leaseDuration stale': 'give ttlMs',
    permits: 'use semaphore',
    'shared mode': 'use readWriteLock',
    'ifAvailable attempts': 'use tryLock',
    'onLost onCompromised': 'use the signal of the result',
    'reentrant steal delayMs onElected': '',
  },
});
const waiting = holding.with({ types: { timeoutMs: positive } });

const ofCounters = { 'ttlMs min max initial': 'a counter starts at 0, and has no bounds and no expiry' };

/** The rules for the options of each function and method. */
export const rules = {
  lock: waiting.with({ call: 'lock' }),
  withLock: waiting.with({ call: 'withLock' }),
  tryLock: holding.with({ call: 'tryLock', lacks: { timeoutMs: 'it does not wait; use lock' } }),
  readWriteLock: none.with({
    call: 'readWriteLock',
    lacks: { 'ttlMs timeoutMs signal mode': 'call read or write, which take the options' },
  }),
  read: waiting.with({ call: 'read' }),
  write: waiting.with({ call: 'write' }),
  tryRead: holding.with({ call: 'tryRead', lacks: { timeoutMs: 'it does not wait; use read' } }),
  tryWrite: holding.with({
    call: 'tryWrite',
    lacks: { timeoutMs: 'it does not wait; use write' },
  }),
  listReadWriteLocks: none.with({ call: 'listReadWriteLocks' }),
  semaphore: waiting.with({ call: 'semaphore', types: { permits: { min: 1, max: 5_000, isRequired: true } } }),
  elect: waiting.with({ call: 'elect', types: { value: 'unknown' } }),
  campaign: holding.with({
    call: 'campaign',
    types: { value: 'unknown' },
    lacks: { timeoutMs: 'end the loop with a signal, or use elect' },
  }),
  release: none.with({ call: 'release', lacks: { delayMs: '' } }),
  leaderOf: read.with({ call: 'leaderOf' }),
  watchLeader: signal.with({ call: 'watchLeader', lacks: { timeoutMs: 'end the loop with a signal', from: '' } }),

  counter: none.with({ call: 'counter', lacks: ofCounters }),
  add: apply.with({ call: 'add', lacks: { by: 'it is the first argument', ...ofCounters } }),
  get: read.with({ call: 'get' }),
  reset: apply.with({
    call: 'reset',
    isRequest: (argument) => typeof argument === 'number',
    lacks: { 'to value initial': 'it sets the counter to 0' },
  }),

  rateLimit: call.with({
    call: 'rateLimit',
    types: { limit: { min: 1, isRequired: true }, windowMs: { min: 1, isRequired: true }, cost: { min: 0 } },
    lacks: { reset: 'call rateLimit.reset(kv, name)', 'burst key blockDuration session dryRun': '' },
  }),
  resetRateLimit: call.with({
    call: 'rateLimit.reset',
    lacks: { 'limit windowMs cost': 'it resets all limits of the name' },
  }),

  cron: none.with({
    call: 'cron',
    types: {
      timeZone: 'string',
      missed: 'unknown',
      graceMs: positive,
      ttlMs,
      timeoutMs: positive,
      onError: 'function',
    },
    lacks: {
      signal: 'call stop() to end the job',
      'immediate runOnInit': 'call runNow()',
      'paused scheduled': 'call pause()',
      'startAt startDate stopAt endDate maxRuns overlap jitter delayMs attempts onTick onComplete': '',
    },
  }),
  cronSchedule: none.with({ call: 'cronSchedule' }),
  listSchedules: read.with({ call: 'listSchedules' }),
  pauseSchedule: apply.with({ call: 'pause', isRequest: () => true, lacks: { 'until for duration': 'call resume()' } }),
  resumeSchedule: apply.with({ call: 'resume', lacks: { missed: 'the ticks of a pause are skipped' } }),
  runNow: apply.with({ call: 'runNow', lacks: { 'tick at delayMs': '' } }),
  removeSchedule: apply.with({ call: 'remove' }),
  scheduleStatus: read.with({ call: 'status' }),
  lastRun: read.with({ call: 'lastRun' }),
  nextTick: new OptionRules({
    call: 'nextTick',
    // Reject a count or another start date: `nextTick` always returns one tick, counted from now.
    isRequest: (argument) => Number(argument) > 1 && Math.abs(Number(argument) - Date.now()) > 1_000,
  }),
  stop: none.with({ call: 'stop' }),

  nodeCronCoordinator: none.with({ call: 'nodeCronCoordinator', lacks: { prefix: 'use a namespace of the client' } }),
};

/**
 * For a method without parameters that is often a callback, as in `process.once('SIGTERM', stop)`. Only what looks like
 * options is checked, because the method must work whatever else it is called with.
 */
export function checkCallback(method: OptionRules, argument: unknown): void {
  if (argument?.constructor === Object) method.check(argument);
}
