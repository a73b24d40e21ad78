import { wholeMachine } from '@raft/base/internal';
import type { Codec, SnapshotContext, StateMachine } from '@raft/core';

/** A state machine under test, with sample commands and queries. */
export interface StateMachineSubject<C, R, Q, A> {
  /** A new, empty instance. */
  create(): StateMachine<C, R, Q, A>;
  /**
   * For a state machine with `lastApplied`: ends `machine`, and returns a new instance over what it has stored. End it as
   * a crash would, without a last commit, or a `persistThrough` that commits nothing passes. Default: persistence is not
   * checked.
   */
  reopen?(machine: StateMachine<C, R, Q, A>): StateMachine<C, R, Q, A> | Promise<StateMachine<C, R, Q, A>>;
  /** Generates a command; `random` is uniform in [0, 1). Include commands that the state machine rejects. */
  command(random: () => number): C;
  /** Queries whose results together distinguish any two different states. */
  readonly queries: readonly Q[];
  /** How commands become bytes. Default: JSON. */
  readonly codec?: Codec<C>;
}

/** A cluster whose members all have this state machine's version. */
export function contextOf({ version }: Pick<StateMachine, 'version'>): SnapshotContext {
  return { version: typeof version === 'number' && version > 1 ? version : 1 };
}

/** Makes instances as a new cluster has them at its first command, which is with the latest edition of their library. */
export function atLatestEdition<M extends Pick<StateMachine<never>, 'raftHooks'>>(create: () => M): () => M {
  return () => {
    const machine = create();
    const editions = machine.raftHooks?.editions;
    void editions?.raise(wholeMachine, editions.supported[wholeMachine] ?? 1);
    return machine;
  };
}
