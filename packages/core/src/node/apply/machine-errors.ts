import { CommandRejected, RaftError, type StateMachine } from '@raft/base';
import { isMethod, partThatThrew } from '@raft/base/internal';
import { diskAdvice } from './disk-advice.js';

/** A call of one of the state machine's methods, as an error names it. */
export interface MethodCall {
  readonly method: keyof StateMachine;
  /** The entry or snapshot that the call is about, such as `on the snapshot at entry 12`. */
  readonly place: string;
}

/**
 * The first sentence of every error of a method. `@raft/config` finds the application's own words by
 * `the state machine failed`, and does not reword them.
 */
export function describeFailure({ method, place }: MethodCall, error: unknown): string {
  const part = partThatThrew(error);
  const where = part === undefined ? place : `${place}, in '${part}'`;
  return `${method}() of the state machine failed ${where}: ${RaftError.from(error).message}`;
}

/**
 * The error that stops the node after a method has thrown. A `RaftError` stays as it is: the state machines that ship
 * with these packages throw one with its own code and advice, as for a snapshot of a newer format.
 */
export function methodFailure(call: MethodCall, error: unknown): RaftError {
  if (error instanceof RaftError) return error;
  const next =
    diskAdvice(error) ?? `its data are intact. Repair ${call.method}() or what it depends on, and start the node again`;
  const message = `${describeFailure(call, error)}. The node has stopped; ${next}`;
  return new RaftError('RAFT_STATE_MACHINE_FAILED', message, { cause: error, details: { method: call.method } });
}

/** An error of `snapshot` or of its stream, on the way to the code that reports it. That code gives users the `original`. */
export class SnapshotMethodError extends Error {
  readonly nextStep: string;

  constructor(index: number, cause: unknown) {
    super(describeFailure({ method: 'snapshot', place: `at entry ${index}` }, cause), { cause });
    const next =
      diskAdvice(cause) === undefined ? 'Repair snapshot() or what it depends on' : 'Free some space on its disk';
    this.nextStep = `${next}: the log grows until a snapshot succeeds`;
  }

  /** What the state machine has thrown, if `error` is of this class; otherwise `error` itself. */
  static original(error: unknown): unknown {
    return error instanceof SnapshotMethodError ? error.cause : error;
  }
}

/** Awaits a call of the state machine whose error must stop the node. */
export async function callMethod<T>(call: MethodCall, run: () => T | Promise<T>): Promise<T> {
  try {
    return await run();
  } catch (error) {
    throw methodFailure(call, error);
  }
}

/** The state machine's `resultAt`, with errors that name it. A `CommandRejected` is a result, and passes unchanged. */
export function resultAtOf<R>(machine: Pick<StateMachine<never, R>, 'resultAt'>): StateMachine<never, R>['resultAt'] {
  if (!isMethod(machine.resultAt)) return undefined;
  return async (index) => {
    try {
      return await machine.resultAt!(index);
    } catch (error) {
      if (error instanceof CommandRejected) throw error;
      throw methodFailure({ method: 'resultAt', place: `for entry ${index}` }, error);
    }
  };
}
