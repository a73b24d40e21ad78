import { type Model, UNOBSERVED } from '../model.js';
import { describeOutput } from '../timeline.js';

/** An operation on a counter. Omit `key` if there is only one. */
export type CounterInput =
  { readonly op: 'add'; readonly key?: string; readonly by: number } | { readonly op: 'read'; readonly key?: string };

/** The value read, or the value after an addition; undefined if the service does not return it. */
export type CounterOutput = number | undefined;

/** Counters that start at 0. */
export function counter(): Model<number, CounterInput, CounterOutput> {
  return {
    init: () => 0,
    step: (state, input, output) => {
      const next = input.op === 'add' ? state + input.by : state;
      const isSilent = output === UNOBSERVED || (input.op === 'add' && output === undefined);
      return isSilent || output === next ? [next] : [];
    },
    partition: ({ key }) => key ?? '',
    key: String,
    isRead: ({ op }) => op === 'read',
    describe: (input, output) => {
      const call = input.op === 'add' ? `add(${input.by})` : 'read()';
      return `${call} → ${output === undefined ? 'ok' : describeOutput(output)}`;
    },
  };
}
