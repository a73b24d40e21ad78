/** What each call of the client takes. `OptionRules` says which unknown names are rejected, and which only cause a warning. */
import { callRules, OptionRules } from '@raft/core';
import { limitRanges } from '../store/limits.js';
import type { KvExpectation } from '../types.js';
import type { KvNode } from './node.js';
import { plainValue } from './plain-value.js';

const code = 'RAFT_INVALID_COMMAND';

const write = callRules.apply.with({ code, requests: [{ names: /^guard$/, advice: 'use it as a condition of txn' }] });
const read = callRules.read.with({ code });
const strict = callRules.none.with({ code, isStrict: true });

const writeOfKey = write.with({
  requests: [{ option: 'expect', names: /^version$/, advice: 'for a conditional write, use cas' }],
});
const set = writeOfKey.with({ types: { ttlMs: 'number', lease: 'unknown' } });
const readAtRevision = read.with({
  types: { revision: 'number' },
  requests: [{ option: 'revision', names: /^version$/ }],
});
const readOfKeys = readAtRevision.with({
  requests: [{ names: /^(start|end|after|reverse|limit|prefix)$/, advice: 'the first argument selects the keys' }],
});

const keys = { prefix: 'string', start: 'string', end: 'string' } as const;
const otherSelectors = [
  { option: 'prefix', names: /^(key|(starts|begins)with|match|pattern|glob|namespace)$/ },
  { option: 'start', names: /^(from|gte|begin|min|(start|from)key)$/ },
  { option: 'end', names: /^(to|lte?|until|stop|before|(end|to)key|rangeend)$/ },
  { option: 'after', names: /^((start)?after|gt|cursor|next|offset|skip|page(token)?)$/ },
  { option: 'reverse', names: /^(desc(ending)?|(sort)?order|sort|direction)$/ },
  { option: 'limit', names: /^(count|max|size|take|first|top|perpage|max(key|result)s|batchsize)$/ },
  { names: /^(filter|where|suffix|regexp?|(keys|count)only)$/ },
];
const selector = callRules.none.with({
  code,
  // A `KvRange` or `KvCount` has a `type`, and fits the parameter.
  types: { ...keys, revision: 'number', type: 'label' },
  requests: [
    { names: /^(signal|timeout|consistency|maxstaleness|minindex)$/, advice: 'it belongs in the second argument' },
    ...otherSelectors,
  ],
});
const page = selector.with({
  types: { after: 'string', limit: 'number', reverse: 'boolean' },
});

const watch = callRules.signal.with({
  code,
  types: { key: 'string', ...keys, from: 'number', initial: 'boolean' },
  requests: [
    { option: 'from', names: /^((start|from|since|after|min)?(rev|revision|index|version)|since|after)$/ },
    { option: 'initial', names: /^((include|with|send)?(initial\w*|existing|current|snapshot))$/ },
    { option: 'signal', names: /^timeout$/ },
    { names: /^(progress\w*|type|event|no(put|delete)|on(change|event|error))$/ },
    ...otherSelectors,
  ],
});

const entry = callRules.none.with({
  call: 'an entry of setMany',
  code,
  types: { key: 'unknown', value: 'unknown' },
  requests: [{ names: /^(ttl|lease)$/, advice: 'give one expiry for all entries in the second argument, or use txn' }],
});

const formerLease = new OptionRules({ call: 'an entry of setMany', types: { key: 'unknown', value: 'unknown' } });

const expectation = callRules.none.with({
  call: 'an expectation',
  code,
  // `exists` and `op` have the meaning that they have in a condition of a transaction.
  types: { version: 'unknown', value: 'unknown', key: 'unknown', exists: 'unknown', op: 'unknown' },
  requests: [{ option: 'version', names: /^((mod)?rev(ision)?|index)$/ }],
});

/** The rules for the options of each method, and for its other arguments that are objects. */
export const rules = {
  /** What a node's `apply` and `read` take. */
  write,
  read,
  client: callRules.none.with({
    call: 'new KvClient',
    code,
    requests: [
      { names: /^namespace$/, advice: 'use its method namespace' },
      { names: /^(timeout|consistency|session|codec)$/, advice: 'the client has no defaults for its calls' },
    ],
    types: { clock: (value) => (typeof (value as { now?: unknown }).now === 'function' ? undefined : 'a Clock') },
  }),
  namespace: strict.with({ call: 'namespace' }),
  get: readAtRevision.with({ call: 'get', requests: [{ names: /^(default(value)?|fallback|encoding)$/ }] }),
  set: set.with({ call: 'set' }),
  setMany: set.with({ call: 'setMany' }),
  cas: set.with({ call: 'cas' }),
  delete: writeOfKey.with({
    call: 'delete',
    types: { expect: 'unknown' },
    requests: [{ option: 'expect', names: /^value$/ }],
  }),
  deleteRange: write.with({ call: 'deleteRange', requests: [{ names: /^(start|end|after)$/ }] }),
  deletedKeys: strict.with({
    call: 'the range of deleteRange',
    types: { ...keys, type: 'label' },
    requests: otherSelectors,
  }),
  txn: write.with({
    call: 'txn',
    requests: [{ names: /^(if|then|else)$/, advice: 'it belongs in the first argument' }],
  }),
  transaction: new OptionRules({
    call: 'a transaction',
    code,
    isStrict: true,
    types: { if: 'unknown', then: 'unknown', else: 'unknown', type: 'label' },
    requests: [
      { option: 'if', names: /^(compare|condition|when)$/ },
      { option: 'then', names: /^(success|op|operation|step)$/ },
      { option: 'else', names: /^(failure|otherwise)$/ },
    ],
  }),
  range: readOfKeys.with({ call: 'range' }),
  rangeKeys: page.with({ call: 'the first argument of range' }),
  scan: readOfKeys.with({ call: 'scan' }),
  scanKeys: page.with({ call: 'the first argument of scan' }),
  count: readOfKeys.with({ call: 'count' }),
  countKeys: selector.with({ call: 'the first argument of count' }),
  revision: read.with({ call: 'revision' }),
  watch: watch.with({ call: 'watch' }),
  watchBatches: watch.with({ call: 'watchBatches' }),
  grant: write.with({ call: 'grant', types: { ttlMs: 'number', renew: 'boolean' } }),
  keepAlive: write.with({ call: 'keepAlive' }),
  revoke: write.with({ call: 'revoke' }),
  timeToLive: write.with({ call: 'timeToLive' }),
  leases: read.with({ call: 'leases', requests: [{ names: /^after$/ }] }),
  history: read.with({ call: 'history', requests: [{ names: /^(key|max(change|byte))$/ }] }),
  limitHistory: write.with({ call: 'limitHistory', requests: [{ names: /^max(change|byte)$/ }] }),
  historyLimits: strict.with({
    call: 'the first argument of limitHistory',
    types: { maxChanges: 'number', maxBytes: 'number' },
  }),
  usage: read.with({ call: 'usage' }),
  setLimits: write.with({ call: 'setLimits', requests: [{ names: /^(quota|history|max(keys|bytes))/ }] }),
  limits: strict.with({
    call: 'the first argument of setLimits',
    types: Object.fromEntries(Object.keys(limitRanges).map((name) => [name, 'number' as const])),
    requests: [
      { option: 'quotaBytes', names: /^quota$/ },
      { option: 'historyMaxChanges', names: /^maxchanges$/ },
      { option: 'historyMaxAgeMs', names: /^maxage$/ },
    ],
  }),
  compact: write.with({ call: 'compact' }),
};

/** Any other object passes, because a stand-in for a node need have only the methods that are used. */
export function checkNode(node: KvNode): void {
  if (node instanceof Promise) throw rules.client.error('was given a promise: await it first');
  // The results of `startNode` and `joinCluster` hold a node or a client.
  if (typeof node === 'object' && node !== null && ('apply' in node || !('node' in node || 'kv' in node))) return;
  throw rules.client.error('was not given a node: pass a RaftNode, or the result of connect()');
}

export function entriesOf<V>(
  entries: readonly { readonly key: string; readonly value: V }[],
): { key: string; value: V }[] {
  if (!Array.isArray(entries)) throw rules.setMany.error('takes an array of { key, value }');
  return Array.from(entries, (given, i) => {
    // The lease of an entry that was read describes its past, and asks for nothing. It only gets a warning.
    const wasRead = given?.version !== undefined && given.lease !== undefined;
    if (wasRead) formerLease.check({ lease: given.lease });
    const { key, value } = entry.required(wasRead ? { ...given, lease: undefined } : given);
    return { key, value: plainValue(value, `entries[${i}].value`) };
  });
}

/** An entry that was read stands for its version. */
export function expectationOf<V>(key: string, given: KvExpectation<V>): KvExpectation<V> {
  const all: Partial<Record<'key' | 'version' | 'value' | 'lease', unknown>> = given ?? {};
  const isEntry = all.key !== undefined && all.version !== undefined && all.value !== undefined;
  const checked: typeof all = expectation.required(isEntry ? { ...all, value: undefined, lease: undefined } : given);
  if (all.key !== undefined && all.key !== key) {
    throw expectation.error('names another key than the one that is written: use it as a condition of txn');
  }
  const { key: _, value, ...rest } = expectation.pick(checked);
  return (value === undefined ? rest : { ...rest, value: plainValue(value, 'expect.value') }) as KvExpectation<V>;
}
