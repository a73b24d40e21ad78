/** The options of each call. `OptionRules` says which unknown names are rejected, and which only cause a warning. */
import { callRules, type OptionRules } from '@raft/core';

const { none, signal, call, apply, read } = callRules;

const positive = { min: 1 };
/** A shorter lease would be lost before its first renewal. Such a value is usually meant as seconds. */
const ttlMs = { min: 100, unit: 'milliseconds' };

const holding = signal.with({ types: { ttlMs } });
const waiting = holding.with({ types: { timeoutMs: positive } });
const noExpiry = { ttlMs: 'a counter does not expire' };

/** The rules for the options of each function and method. */
export const rules = {
  ...waiting.forCalls('lock', 'withLock', 'read', 'write'),
  ...holding.forCalls('tryLock', 'tryRead', 'tryWrite'),
  ...none.forCalls('listReadWriteLocks', 'release'),
  readWriteLock: none.with({ call: 'readWriteLock', rejects: { ttlMs: 'call read or write, which take the options' } }),
  semaphore: waiting.with({ call: 'semaphore', types: { permits: { min: 1, max: 5_000, isRequired: true } } }),
  elect: waiting.with({ call: 'elect', types: { value: 'unknown' } }),
  campaign: holding.with({ call: 'campaign', types: { value: 'unknown' } }),
  leaderOf: read.with({ call: 'leaderOf' }),
  watchLeader: signal.with({ call: 'watchLeader' }),

  counter: none.with({ call: 'counter', rejects: noExpiry }),
  add: apply.with({ call: 'add', rejects: noExpiry }),
  get: read.with({ call: 'get' }),
  reset: apply.with({ call: 'reset', isRequest: (argument) => typeof argument === 'number' }),

  rateLimit: call.with({
    call: 'rateLimit',
    types: { limit: { min: 1, isRequired: true }, windowMs: { min: 1, isRequired: true }, cost: { min: 0 } },
  }),
  resetRateLimit: call.with({ call: 'rateLimit.reset' }),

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
  }),
  ...none.forCalls('cronSchedule', 'stop', 'nodeCronCoordinator'),
  ...read.forCalls('listSchedules', 'status', 'lastRun'),
  ...apply.forCalls('resume', 'runNow', 'remove'),
  pause: apply.with({ call: 'pause', isRequest: () => true }),
  nextTick: none.with({
    call: 'nextTick',
    // Reject a count or another start date: `nextTick` always returns one tick, counted from now.
    isRequest: (argument) => Number(argument) > 1 && Math.abs(Number(argument) - Date.now()) > 1_000,
  }),
};

/**
 * For a method without parameters that is often a callback, as in `process.once('SIGTERM', stop)`. Only what looks like
 * options is checked, because the method must work whatever else it is called with.
 */
export function checkCallback(method: OptionRules, argument: unknown): void {
  if (argument?.constructor === Object) method.check(argument);
}
