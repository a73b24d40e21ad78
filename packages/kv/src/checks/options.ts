import { RaftError } from '@raft/base';
import { limitRanges } from '../store/limits.js';
import { isObject, optionalIntegerProblem, type Problem, unknownFieldProblem } from './fields.js';

/** Validates the options of `KvStateMachine`. */
export function checkOptions(options: unknown): void {
  const problem = optionsProblem(options);
  if (problem !== undefined) throw new RaftError('RAFT_INVALID_CONFIG', `KvStateMachine: ${problem}`);
}

function optionsProblem(options: unknown): Problem {
  if (!isObject(options)) return 'the options must be an object';
  const { quotaBytes, history = {} } = options;
  if (!isObject(history)) return 'history must be an object';
  return (
    unknownFieldProblem('the object of options', options, ['quotaBytes', 'history']) ??
    unknownFieldProblem('history', history, ['maxChanges', 'maxBytes', 'maxAgeMs']) ??
    optionalIntegerProblem('quotaBytes', quotaBytes, ...limitRanges.quotaBytes) ??
    optionalIntegerProblem('history.maxChanges', history.maxChanges, ...limitRanges.historyMaxChanges) ??
    optionalIntegerProblem('history.maxBytes', history.maxBytes, ...limitRanges.historyMaxBytes) ??
    optionalIntegerProblem('history.maxAgeMs', history.maxAgeMs, ...limitRanges.historyMaxAgeMs)
  );
}
