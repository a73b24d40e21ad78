import { OptionRules } from '@raft/base/helpers';
import { limitRanges } from '../store/limits.js';
import { isObject } from './fields.js';

const rangeOf = ([min, max]: readonly [number, number?]) => ({ min, ...(max !== undefined && { max }) });

const rules = new OptionRules({
  call: 'KvStateMachine',
  types: {
    quotaBytes: rangeOf(limitRanges.quotaBytes),
    history: (value) => (isObject(value) ? undefined : 'an object'),
  },
});

const historyRules = new OptionRules({
  types: {
    maxChanges: rangeOf(limitRanges.historyMaxChanges),
    maxBytes: rangeOf(limitRanges.historyMaxBytes),
    maxAgeMs: rangeOf(limitRanges.historyMaxAgeMs),
  },
});

/** Validates the options of `KvStateMachine`. */
export function checkOptions(options: unknown): void {
  if (!isObject(options)) throw rules.invalid(['the options must be an object']);
  const history = isObject(options.history) ? options.history : {};
  const ofHistory = [...historyRules.problemsOf(history), ...historyRules.unknownIn(history)];
  rules.checkAll(options, [...rules.unknownIn(options), ...ofHistory.map((problem) => `history.${problem}`)]);
}
