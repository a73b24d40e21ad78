/** What each call of a queue takes. `OptionRules` says which unknown names are rejected, and which only cause a warning. */
import { callRules, type OptionRules } from '@raft/core';

const { none, call, apply, read } = callRules;

const misplaced = [
  { option: 'ackWithinMs', names: /^(ack\w*|visibility\w*|lockduration)$/, advice: 'give ackWithinMs to queue()' },
  {
    option: 'keepResultsMs',
    names: /^(keepresults?|removeoncomplete|retention)$/,
    advice: 'give keepResultsMs to queue()',
  },
  {
    option: 'concurrency',
    names: /^(concurrency|parallel(ism)?|teamsize|prefetch)$/,
    advice: 'give concurrency to work(), or to setLimits() for all workers together',
  },
  { names: /^(limiter|rate(limit)?)$/, advice: 'give rate to setLimits()' },
  { option: 'dedupeKey', names: /^(jobid|dedup\w*|unique|singletonkey)$/, advice: 'give dedupeKey to push()' },
  { option: 'group', names: /^(group(key|id)?|(partition|ordering)key)$/, advice: 'give group to push()' },
  {
    option: 'attempts',
    names: /^((max)?(retry|retries|attempts|deliveries)|retrylimit)$/,
    advice: 'give attempts to push()',
  },
  { option: 'backoff', names: /^(backoff|retry(delay|backoff))$/, advice: 'give backoff to push()' },
  { names: /^repeat$/, advice: 'let cron() push the job' },
  {
    names:
      /^(batch(size)?|count|autoack|autorun|[lf]ifo|parent|deadletter\w*|removeonfail|requeue|max(size|length)|defaultjoboptions)$/,
  },
];

const retries = { attempts: 'unknown', backoff: 'unknown' } as const;
const ofJob = {
  types: { ...retries, delayMs: 'unknown', priority: 'unknown', dedupeKey: 'unknown', group: 'unknown' },
  requests: [{ option: 'delayMs', names: /^(delay|runat|at)$/ }, ...misplaced],
} as const;
const write = apply.with({ requests: misplaced });
const counting = read.with({ requests: [{ names: /^(state|status)$/, advice: 'counts() gives every state' }] });

export const rules = {
  apply,
  queue: none.with({
    call: 'queue',
    types: { ackWithinMs: 'unknown', keepResultsMs: 'unknown', ...retries },
    requests: [{ option: 'ackWithinMs', names: /^(timeout|ttl)$/ }, ...misplaced],
  }),
  listQueues: read.with({ call: 'listQueues' }),
  push: apply.with({ call: 'push', ...ofJob }),
  pushMany: apply.with(ofJob).with({ call: 'pushMany', types: { each: 'function' } }),
  each: none.with({ call: 'each of pushMany', ...ofJob }),
  pushStep: none.with({ call: 'pushStep', ...ofJob }),
  work: none.with({
    call: 'work',
    types: { concurrency: 'unknown', onError: 'function' },
    requests: [
      { option: 'onError', names: /^(catch|errorhandler|onfail(ed|ure)?)$/ },
      { names: /^signal$/, advice: 'call stop() to end the worker' },
      ...misplaced,
    ],
  }),
  stop: none.with({ call: 'stop', types: { timeoutMs: 'unknown' }, requests: [{ names: /^(force|graceful)$/ }] }),
  take: call.with({ call: 'take', requests: [...misplaced, { names: /^((non)?block(ing)?|nowait)$/ }] }),
  jobs: call.with({ call: 'jobs', requests: misplaced }),
  finished: call.with({ call: 'finished' }),
  size: counting.with({ call: 'size' }),
  counts: counting.with({ call: 'counts' }),
  status: counting.with({ call: 'status' }),
  list: read.with({
    call: 'list',
    types: { after: 'string', limit: 'unknown' },
    requests: [
      { option: 'after', names: /^(cursor|next|offset|skip|start|page)$/ },
      { names: /^(reverse|order|group)$/ },
    ],
  }),
  get: read.with({ call: 'get' }),
  retry: write.with({ call: 'retry' }),
  retryAll: write.with({ call: 'retryAll' }),
  remove: write.with({ call: 'remove' }),
  removeAll: write.with({ call: 'removeAll', requests: [{ names: /^(olderthan|before|grace|age)$/ }] }),
  pause: write.with({ call: 'pause' }),
  resume: write.with({ call: 'resume' }),
  setLimits: write.with({ call: 'setLimits' }),
  limits: none.with({
    call: 'the first argument of setLimits',
    isStrict: true,
    types: { concurrency: 'unknown', rate: 'unknown' },
    requests: [{ option: 'rate', names: /^(limiter|ratelimit|limit|window)$/ }],
  }),
  ack: write.with({
    call: 'ack',
    types: { then: (steps) => (Array.isArray(steps) ? undefined : 'an array of steps'), result: 'unknown' },
    requests: [
      { option: 'then', names: /^(steps?|ops|operations|txn)$/ },
      { option: 'result', names: /^(value|returnvalue|output)$/ },
      { names: /^(if|else)$/, advice: 'the only condition is that the acknowledgement is valid' },
    ],
  }),
  nack: write.with({
    call: 'nack',
    types: { delayMs: 'unknown', error: 'label' },
    requests: [{ option: 'delayMs', names: /^(after|retry(after|in)|backoff)$/ }, { names: /^then$/ }],
  }),
  extend: write.with({
    call: 'extend',
    requests: [{ names: /^(by|ms|duration)$/, advice: 'give ackWithinMs to queue()' }],
  }),
} satisfies Record<string, OptionRules>;
