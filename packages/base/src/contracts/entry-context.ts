/** The position and times of a committed entry. They are identical on every node. */
export interface EntryContext {
  /** Log index. Strictly increasing from call to call, with gaps for core's own entries. */
  readonly index: number;
  readonly term: number;
  /** Milliseconds that never decrease, for durations and deadlines. Not a date. Stands still while there is no leader. */
  readonly clusterTime: number;
  /** The leader's `Date.now()` when it appended the entry, for dates. It can go backwards. */
  readonly wallTime: number;
  /** The cluster's application version at this entry; see `StateMachine.version`. */
  readonly version: number;
}
