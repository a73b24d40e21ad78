import { OptionRules } from './option-rules.js';

const consistencies: readonly unknown[] = ['linearizable', 'lease', 'bounded', 'local'];

/** `strong` and `eventual` are levels of the middleware, and so a likely mistake. */
export const consistencyAdvice = 'Write linearizable for strong, and local for eventual';

const none = new OptionRules({});

const signal = none.with({
  types: { signal: (value) => (typeof (value as AbortSignal).aborted === 'boolean' ? undefined : 'an AbortSignal') },
});

const call = signal.with({ types: { timeoutMs: 'number' } });

const useTxn = 'conditions belong in the transaction: kv.txn({ if, then })';

const sessionCommand = new OptionRules({
  call: 'session',
  code: 'RAFT_INVALID_COMMAND',
  types: { id: 'unknown', sequence: 'unknown', acknowledged: 'unknown', inOrder: 'boolean' },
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
    trace: 'unknown',
    requestId: 'unknown',
  },
  rejects: { dryRun: 'it would write nevertheless', if: useTxn, guard: useTxn },
});

const read = call.with({
  types: {
    consistency: (value) =>
      consistencies.includes(value) ? undefined : `one of ${consistencies.join(', ')}. ${consistencyAdvice}`,
    maxStalenessMs(value, { consistency }) {
      if (consistency === 'local') return "left out of a local read, which has no bound. Use consistency 'bounded'";
      return Number.isNaN(Number(value)) ? 'a number' : undefined;
    },
    minIndex: 'number',
  },
});

/**
 * The rules that the calls of other packages extend: for no options, a signal alone, `CallOptions`, `ApplyOptions` and
 * `ReadOptions`.
 */
export const callRules: Readonly<Record<'none' | 'signal' | 'call' | 'apply' | 'read', OptionRules>> = {
  none,
  signal,
  call,
  apply,
  read,
};
