import { OptionRules } from './option-rules.js';

/** What callers ask for by the names of a neighbouring call, or by those of Redis, etcd and common queues. */
const requests = [
  { option: 'ttlMs', names: /^(\w*t[tl]l|timetolive|[ep]x(at)?|exp|expir\w*|maxage|lifetime)$/ },
  { option: 'timeoutMs', names: /^(\w*timeout|deadline|(max)?wait)$/ },
  { option: 'signal', names: /^(signal|(abort|cancel|cancellation)(signal|controller|token)?)$/ },
  { option: 'delayMs', names: /^(\w*delay|runat|notbefore|(start|run|visible)after|backoff)$/ },
  {
    option: 'renew',
    names: /^((auto)?renew|keepalive)$/,
    advice: 'grant renews a lease, and set takes { lease: lease.id }',
  },
  { option: 'lease', names: /^lease(id)?$/ },
  {
    option: 'expect',
    names:
      /^(expect\w*|[nx]x|cas|(only)?if|if(not|none)?(exists?|absent|match|version|value)|overwrite|prev(exist|value|index|version))$/,
    advice: 'for a conditional write, use cas or txn',
  },
  { option: 'revision', names: /^((at|mod)?rev(ision)?|asof)$/ },
  { option: 'limit', names: /^(limit|pagesize)$/ },
  {
    option: 'prefix',
    names: /^((with|key)?prefix|recurs(e|ive))$/,
    advice: 'range, scan, count, deleteRange and watch take { prefix } as their first argument',
  },
  { option: 'term', names: /^term$/ },
  { option: 'forward', names: /^forward$/ },
  { names: /^((max)?(retry|retries|attempts)|priority|dryrun|atomic|prevkv)$/ },
];

const consistencies: readonly unknown[] = ['linearizable', 'lease', 'bounded', 'local'];

const none = new OptionRules({ requests });

const signal = none.with({
  types: { signal: (value) => (typeof (value as AbortSignal).aborted === 'boolean' ? undefined : 'an AbortSignal') },
});

const call = signal.with({ types: { timeoutMs: 'number' } });

const sessionCommand = new OptionRules({
  call: 'session',
  code: 'RAFT_INVALID_COMMAND',
  types: { id: 'unknown', sequence: 'unknown', acknowledged: 'unknown', inOrder: 'boolean' },
  requests: [{ option: 'acknowledged', names: /^ack(ed)?$/ }],
});

const apply = call.with({
  types: {
    session(value) {
      if (typeof value !== 'object') return 'a ClientSession, or { id, sequence }';
      if (!('apply' in value!)) sessionCommand.check(value!);
      return undefined;
    },
    forward: 'boolean',
    term: 'number',
    urgent: 'boolean',
    trace: 'label',
    requestId: 'label',
  },
  requests: [{ option: 'session', names: /^(sequence|idempotencykey)$/ }],
});

const read = call.with({
  types: {
    consistency: (value) => (consistencies.includes(value) ? undefined : `one of ${consistencies.join(', ')}`),
    maxStalenessMs(value, { consistency }) {
      if (consistency === 'local') return "used with consistency 'bounded': a local read has no bound";
      return typeof value === 'number' ? undefined : 'a number';
    },
    minIndex: 'number',
  },
  requests: [
    { option: 'consistency', names: /^(consistent|serializable|linearizable|local|(allow)?stale)$/ },
    { option: 'maxStalenessMs', names: /^(staleness|maxstale)$/ },
    { option: 'minIndex', names: /^(min(revision|version)|afterindex)$/ },
  ],
});

/**
 * The rules that the calls of other packages extend: for no options, a signal alone, `CallOptions`, `ApplyOptions` and
 * `ReadOptions`.
 *
 * @internal
 */
export const callRules: Readonly<Record<'none' | 'signal' | 'call' | 'apply' | 'read', OptionRules>> = {
  none,
  signal,
  call,
  apply,
  read,
};
