import type { CompletedOperation, Operation } from './operation.js';

/** The output of an operation whose result was not observed. */
export const UNOBSERVED: unique symbol = Symbol('unobserved');
export type Unobserved = typeof UNOBSERVED;

/**
 * The sequential specification that a history is checked against. Every method must be pure and must not modify a state
 * in place.
 *
 * Most users only need `deterministicModel`, which builds one from an apply function.
 */
export interface Model<State, Input, Output> {
  init(): State;
  /**
   * The states that `input` can lead to from `state` with this `output`: none if the output is impossible, several if
   * the object is nondeterministic. With `UNOBSERVED`, the states for every possible output.
   */
  step(state: State, input: Input, output: Output | Unobserved): readonly State[];
  /**
   * The independent object that an operation belongs to, such as its key in a map. Each is checked alone, which is
   * exact, because linearizability is local, and makes long histories cheap. Default: all operations are on one object.
   */
  partition?(input: Input): string;
  /** Equal exactly for equal states. Default: `canonical(state)`, for states made of plain data. */
  key?(state: State): string;
  /**
   * True only for operations that, with this output, only observe: `step` returns the same state, or a refinement of
   * it. This hint saves most of the search. Default: none.
   */
  isRead?(input: Input, output: Output | Unobserved): boolean;
  /**
   * True only for operations that, with this output, are possible in every state and hide the previous state, such as a
   * write of the whole value. This hint makes concurrent writes cheap. Default: none.
   */
  isOverwrite?(input: Input, output: Output | Unobserved): boolean;
  /**
   * Look-ahead. Takes the completed operations of one object and returns a predicate on states. It may be false only
   * for states that no valid order containing *these* operations passes through. Default: no state is pruned.
   */
  prune?(completed: readonly CompletedOperation<Input, Output>[]): (state: State) => boolean;
  /**
   * Takes all operations of one object and returns a function that maps indistinguishable inputs to one representative,
   * such as writes of values that are never read. Default: all inputs are distinct.
   */
  merge?(operations: readonly Operation<Input, Output>[]): (input: Input) => Input;
  /** One operation in an explanation. Default: `input → output` as plain data. */
  describe?(input: Input, output: Output | Unobserved): string;
  /** One state in an explanation. Default: its key. */
  describeState?(state: State): string;
}
