import type { StateMachine } from '@raft/base';
import { isMethod, isPromiseLike } from '@raft/base/internal';

type Machine = Partial<StateMachine<never, unknown, never>>;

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
