import { canonical, display, same } from '../canonical.js';
import { type Model, UNOBSERVED, type Unobserved } from '../model.js';
import type { Operation } from '../operation.js';
import { describeOutput } from '../timeline.js';
import { mergeUnseen } from './unseen.js';

/** The condition of a compare-and-set: the key has this version, has this value, or is absent. */
export type KvCondition<V> = { readonly version: number } | { readonly value: V } | { readonly absent: true };

export type KvInput<V> =
  | { readonly op: 'get'; readonly key: string }
  | { readonly op: 'set'; readonly key: string; readonly value: V }
  | { readonly op: 'delete'; readonly key: string }
  | { readonly op: 'cas'; readonly key: string; readonly expected: KvCondition<V>; readonly value: V };

/** What `get` found. `version` is checked if it is given. */
export interface KvFound<V> {
  readonly value: V;
  readonly version?: number;
}

/** The result of a change: whether the condition held (`cas`) or the key existed (`delete`), and the new version. */
export interface KvChanged {
  readonly applied: boolean;
  readonly version?: number;
}

/** `undefined`: `get` found nothing, or a change was acknowledged without a detail. */
export type KvOutput<V> = KvFound<V> | KvChanged | undefined;

/** What is known of one key. */
export interface KvState<V> {
  readonly entry: { readonly value: V; readonly version: number | undefined } | undefined;
  /** A lower bound (exclusive) for all future versions, and for the current one if it is unknown. */
  readonly above: number;
  /** Values that the unknown current version cannot have. */
  readonly not: readonly number[];
}

/**
 * A map with get, set, delete and compare-and-set. Versions can be any numbers that increase with each change of a key,
 * such as a counter or a log index. After an indeterminate change, the version is unknown until a read returns it.
 * Services without versions omit them.
 */
export function kv<V = unknown>(): Model<KvState<V>, KvInput<V>, KvOutput<V>> {
  return {
    init: () => ({ entry: undefined, above: Number.NEGATIVE_INFINITY, not: [] }),
    step: (state, input, output) => {
      switch (input.op) {
        case 'get':
          return get(state, output);
        case 'set':
          return isRefusal(output) ? [] : put(state, input.value, versionOf(output));
        case 'delete':
          return remove(state, output);
        case 'cas':
          return cas(state, input, output);
      }
    },
    partition: ({ key }) => key,
    key: canonical,
    isRead: ({ op }, output) => op === 'get' || (op !== 'set' && isRefusal(output)),
    isOverwrite: ({ op }, output) => op === 'set' && !isRefusal(output) && versionOf(output) === undefined,
    merge: (operations) => {
      const merged = mergeUnseen<V>(operations.flatMap(valuesSeen));
      return (input) => ('value' in input ? { ...input, value: merged(input.value) } : input);
    },
    describe,
    describeState: ({ entry }) => {
      if (entry === undefined) return 'nothing';
      return entry.version === undefined ? display(entry.value) : `${display(entry.value)} at version ${entry.version}`;
    },
  };
}

type Observed<V> = KvOutput<V> | Unobserved;

function isRefusal<V>(output: Observed<V>): boolean {
  return typeof output === 'object' && 'applied' in output && !output.applied;
}

function versionOf<V>(output: Observed<V>): number | undefined {
  return typeof output === 'object' ? output.version : undefined;
}

function get<V>(state: KvState<V>, output: Observed<V>): KvState<V>[] {
  if (output === UNOBSERVED) return [state];
  const { entry } = state;
  if (entry === undefined || output === undefined) return entry === output ? [state] : [];
  if (!('value' in output) || !same(entry.value, output.value)) return [];
  return output.version === undefined ? [state] : atVersion(state, output.version);
}

/** The state given that its entry has this version. */
function atVersion<V>(state: KvState<V>, version: number): KvState<V>[] {
  if (state.entry === undefined) return [];
  const { value, version: known } = state.entry;
  if (known !== undefined) return known === version ? [state] : [];
  return version > state.above && !state.not.includes(version)
    ? [{ entry: { value, version }, above: version, not: [] }]
    : [];
}

/** The state given that its entry does not have this version. */
function notAtVersion<V>(state: KvState<V>, version: number): KvState<V>[] {
  if (atVersion(state, version).length === 0) return [state];
  if (state.entry?.version === version) return [];
  return [{ ...state, not: [...state.not, version].sort((a, b) => a - b) }];
}

function put<V>({ above }: KvState<V>, value: V, version: number | undefined): KvState<V>[] {
  if (version === undefined) return [{ entry: { value, version }, above, not: [] }];
  return version > above ? [{ entry: { value, version }, above: version, not: [] }] : [];
}

function remove<V>(state: KvState<V>, output: Observed<V>): KvState<V>[] {
  if (isRefusal(output)) return state.entry === undefined ? [state] : [];
  if (state.entry === undefined) return typeof output === 'object' ? [] : [state];
  const version = versionOf(output);
  if (version === undefined) return [{ entry: undefined, above: state.above, not: [] }];
  return version > state.above ? [{ entry: undefined, above: version, not: [] }] : [];
}

function cas<V>(
  state: KvState<V>,
  { expected, value }: { readonly expected: KvCondition<V>; readonly value: V },
  output: Observed<V>,
): KvState<V>[] {
  if (isRefusal(output)) return unmatched(state, expected);
  const done = matched(state, expected).flatMap((match) => put(match, value, versionOf(output)));
  // An unobserved compare-and-set that failed changes nothing.
  return done.length === 0 && output === UNOBSERVED ? [state] : done;
}

function matched<V>(state: KvState<V>, expected: KvCondition<V>): KvState<V>[] {
  if ('version' in expected) return atVersion(state, expected.version);
  return holds(state, expected) ? [state] : [];
}

function unmatched<V>(state: KvState<V>, expected: KvCondition<V>): KvState<V>[] {
  if ('version' in expected) return notAtVersion(state, expected.version);
  return holds(state, expected) ? [] : [state];
}

function holds<V>({ entry }: KvState<V>, expected: { readonly value: V } | { readonly absent: true }): boolean {
  return 'absent' in expected ? entry === undefined : entry !== undefined && same(entry.value, expected.value);
}

/** The values that an operation observes or compares with. */
function valuesSeen<V>(operation: Operation<KvInput<V>, KvOutput<V>>): unknown[] {
  const { input } = operation;
  if (input.op === 'cas') return 'value' in input.expected ? [input.expected.value] : [];
  if (input.op !== 'get' || operation.outcome !== 'ok' || operation.output === undefined) return [];
  return 'value' in operation.output ? [operation.output.value] : [];
}

function describe<V>(input: KvInput<V>, output: Observed<V>): string {
  const answer =
    input.op === 'get' && output === undefined ? 'nothing' : output === undefined ? 'ok' : describeOutput(output);
  switch (input.op) {
    case 'set':
      return `set(${display(input.value)}) → ${answer}`;
    case 'cas':
      return `cas(${display(input.expected)}, ${display(input.value)}) → ${answer}`;
    default:
      return `${input.op}() → ${answer}`;
  }
}
