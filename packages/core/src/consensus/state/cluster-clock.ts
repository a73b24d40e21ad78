/**
 * A follower's estimate of the cluster time, from which it continues if it becomes leader. The log has the time of the
 * last entry only, and would lose the idle time since.
 *
 * Invariant: `known` is never ahead of the leader's cluster time, and does not advance without a leader.
 */
export class ClusterClock {
  /** The cluster time at the last contact with a leader. */
  private known = 0;
  private term = 0;
  /** The cluster time of the leader of `term`, minus this node's monotonic time. Too low by a message's delay. */
  private offset = Number.NEGATIVE_INFINITY;

  /**
   * The cluster time at the last contact with a leader of `term` or later; 0 if there was none. An earlier leader's clock may
   * be ahead of the one that stamped the entries of `term`, and continuing from it would end their deadlines early.
   */
  knownSince(term: number): number {
    return this.term >= term ? this.known : 0;
  }

  /**
   * Updates the estimate from a cluster time that the leader of `term` has just reported. `now` is this node's
   * monotonic time.
   */
  observe(term: number, clusterTime: number, now: number): void {
    if (term < this.term) return;
    this.offset = term === this.term ? Math.max(this.offset, clusterTime - now) : clusterTime - now;
    this.term = term;
    this.known = now + this.offset;
  }

  /** Records a contact with the leader of `term`. */
  contact(term: number, now: number): void {
    if (term === this.term) this.known = now + this.offset;
  }
}
