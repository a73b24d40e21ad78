import { isMethod } from '../callbacks/optional-methods.js';
import { isPromiseLike } from '../callbacks/promise-like.js';
import type { StateMachine } from '../contracts/state-machine.js';

/** A value that a method of a state machine must not return. */
class WrongValue extends TypeError {
  constructor(value: unknown, message: string) {
    super(message);
    // Nobody awaits the promise, so its rejection would end the process.
    if (isPromiseLike(value)) value.then(undefined, () => {});
  }
}

/** Whether the text of `value` is `[object …]` whatever it contains. A string with those words may be a user's text. */
function lacksText(value: unknown): boolean {
  if (Array.isArray(value)) return value.some(lacksText);
  return typeof value === 'object' && value !== null && String(value) === Object.prototype.toString.call(value);
}

/**
 * The digest as members compare it; undefined if the state machine has none. Throws if it would be the same for every state.
 */
export function digestOf(machine: Pick<StateMachine, 'digest'>): string | undefined {
  const digest: unknown = isMethod(machine.digest) ? machine.digest() : undefined;
  if (!lacksText(digest)) return digest === undefined ? undefined : String(digest ?? '');
  const what = isPromiseLike(digest) ? 'a promise' : 'an object';
  const next = 'Make it synchronous, and return a string or a number. In a running cluster, first deploy without it';
  throw new WrongValue(digest, `it returned ${what}, so members whose states differ would go unnoticed. ${next}`);
}

/**
 * Throws if `digest` returns a wrong kind of value. An error of the method itself is ignored, because it may need a state
 * that the first command makes.
 */
export function checkDigest(machine: Pick<StateMachine, 'digest'>): void {
  try {
    digestOf(machine);
  } catch (error) {
    if (error instanceof WrongValue) throw error;
  }
}

/** The state machine's `nextWakeTime`. Throws if that is no time. */
export function wakeTimeOf(machine: Pick<StateMachine, 'nextWakeTime'>): number | undefined {
  const given = isMethod(machine.nextWakeTime) ? (machine.nextWakeTime() ?? undefined) : undefined;
  if (given === undefined) return undefined;
  // A database driver may return a bigint, on which the leader's timer arithmetic would throw.
  const time = Number(given);
  if (!Number.isNaN(time)) return time;
  const what = isPromiseLike(given) ? 'a promise' : 'no number';
  const next = 'Make it synchronous, and return a number or undefined';
  throw new WrongValue(given, `it returned ${what}, so onWake() would never be called. ${next}`);
}

/**
 * The application version that a command needs. Throws if `versionOf` returns no number, which every version would satisfy.
 * Call it only before the log: a logged command is applied as it always was.
 */
export function neededVersionOf<C>(machine: Pick<StateMachine<C>, 'versionOf'>, command: C): number {
  const given = isMethod(machine.versionOf) ? (machine.versionOf(command) ?? 1) : 1;
  const version = Number(given);
  if (Number.isNaN(version)) throw new WrongValue(given, 'it must be synchronous, and return a number');
  return version;
}

/** Runs the state machine's `validate`, and throws unless that accepts the command. */
export function validateWith<C>(machine: Pick<StateMachine<C>, 'validate'>, command: C): void {
  const result = isMethod(machine.validate) ? machine.validate(command) : undefined;
  if (result === false) throw new Error('validate() returned false');
  if (isPromiseLike(result)) throw new WrongValue(result, 'validate() must be synchronous');
}

/** Whether commands may be applied while the stream of the state machine's snapshot is read. */
export function hasConcurrentSnapshot(machine: Pick<StateMachine, 'concurrentSnapshot' | 'lastApplied'>): boolean {
  return machine.concurrentSnapshot === true || isMethod(machine.lastApplied);
}
