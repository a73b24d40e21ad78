import { same } from '../canonical.js';
import { type Model, UNOBSERVED } from '../model.js';

/** A deterministic object, such as a state machine. */
export interface Deterministic<State, Input, Output>
  extends Pick<
    Model<State, Input, Output>,
    'init' | 'partition' | 'key' | 'describe' | 'describeState' | 'prune' | 'isOverwrite' | 'merge'
  > {
  /** Returns the new state and the output. Must not modify the old state. */
  readonly apply: (state: State, input: Input) => { readonly state: State; readonly output: Output };
  /** True for commands that never change the state. This hint makes the check much faster. Default: none. */
  readonly isRead?: (input: Input) => boolean;
  /** True if a client may see `observed` where the model gives `expected`. Default: the same plain data. */
  readonly isSame?: (expected: Output, observed: Output) => boolean;
}

/** Builds a model from a function that maps a state and a command to a new state and an output. */
export function deterministicModel<State, Input, Output>(
  object: Deterministic<State, Input, Output>,
): Model<State, Input, Output> {
  const { apply, isRead, isSame = same, ...rest } = object;
  return {
    ...rest,
    step: (state, input, observed) => {
      const next = apply(state, input);
      return observed === UNOBSERVED || isSame(next.output, observed) ? [next.state] : [];
    },
    isRead: (input) => isRead?.(input) ?? false,
  };
}
