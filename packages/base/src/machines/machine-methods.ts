import { isMethod } from '../callbacks/optional-methods.js';
import type { StateMachine } from '../contracts/state-machine.js';

type Machine = Partial<StateMachine<never, unknown, never>>;

/** Optional methods that affect the state, so a wrong type cannot be ignored. */
const decisiveMethods = ['lastApplied', 'validate', 'versionOf', 'nextWakeTime'] as const;

/** The problems of optional methods that are neither functions nor turned off, and must not count as absent. */
export function methodTypeProblems(machine: Machine): string[] {
  const names = (machine.version ?? 1) > 1 ? [...decisiveMethods, 'onVersionChange' as const] : decisiveMethods;
  const isValid = (value: unknown): boolean => isMethod(value) || (value ?? false) === false;
  return names
    .filter((name) => !isValid(machine[name]))
    .map((name) => `${name} of the state machine must be a function, or be left out`);
}
