import type { StateMachine } from '../../contracts/state-machine.js';
import { isMethod } from '../../util/optional-methods.js';
import { isPromiseLike } from '../../util/promise-like.js';

type Machine = Partial<StateMachine<never, unknown, never>>;

/** Optional methods that affect the state, so a wrong type cannot be ignored. */
const decisiveMethods = ['lastApplied', 'validate', 'versionOf', 'nextWakeTime'] as const;

/**
 * The problems of optional methods that are neither functions nor turned off, and must not count as absent.
 * @internal
 */
export function methodTypeProblems(machine: Machine): string[] {
  const names = (machine.version ?? 1) > 1 ? [...decisiveMethods, 'onVersionChange' as const] : decisiveMethods;
  const isValid = (value: unknown): boolean => isMethod(value) || (value ?? false) === false;
  return names
    .filter((name) => !isValid(machine[name]))
    .map((name) => `${name} of the state machine must be a function, or be left out`);
}

/**
 * The problem of a value that is no state machine, or only leads to one. Any other object without `apply` is accepted,
 * because programs that only elect a leader may give one. `checkCommand` rejects their commands before the log.
 */
export function missingApplyProblems(machine: unknown): string[] {
  if (typeof machine === 'function') return ['stateMachine is a class or a function: give a new instance of it'];
  if (typeof machine !== 'object' || machine === null) return ['stateMachine is missing'];
  if ('apply' in machine && isMethod(machine.apply)) return [];
  if (isPromiseLike(machine)) return ['stateMachine is a promise: await it'];
  if (!('create' in machine || 'stateMachine' in machine)) return [];
  const next = 'For a definition, spread its create() into the options: new RaftNode({ ...definition.create(), … })';
  return [`stateMachine has no apply(). ${next}`];
}

/** The problems of optional methods that need each other. */
export function methodPairProblems({ nextWakeTime, onWake, persistThrough, lastApplied }: Machine): string[] {
  const problems: string[] = [];
  // A program may turn off only one of the two.
  if ((isMethod(nextWakeTime) && onWake === undefined) || (isMethod(onWake) && nextWakeTime === undefined)) {
    problems.push('the state machine must have both nextWakeTime and onWake, or neither');
  }
  if (isMethod(persistThrough) && !isMethod(lastApplied)) {
    problems.push('a state machine with persistThrough must have lastApplied');
  }
  return problems;
}
