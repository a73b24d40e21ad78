/** The longest time for which followers are not told of a commit. */
export const maxCommitDelayMs = 10;

/**
 * Writes count as steady after this many consecutive commits were each followed by new entries within
 * `maxCommitDelayMs`.
 */
export const steadyCommits = 32;

/**
 * Decides when followers get a message that has only the commit index. Such messages and their responses double the traffic of
 * sequential writes. So while writes arrive steadily, the commit index waits for the next entries, which carry it anyway.
 */
export class CommitNotice {
  /** When a waiting commit index must be sent; Infinity if none waits. */
  deadline = Number.POSITIVE_INFINITY;
  /** The time of the first commit since the last append. */
  private committedAt: number | null = null;
  private streak = 0;

  committed(now: number): void {
    this.committedAt ??= now;
  }

  appended(now: number): void {
    if (this.committedAt === null) return;
    // A long streak of appends that closely follow a commit makes `defers` hold back the commit index. The streak grows
    // only if time has passed: under a virtual clock that stands still, the index would never be sent.
    if (now > this.committedAt) this.streak = now < this.committedAt + maxCommitDelayMs ? this.streak + 1 : 0;
    this.committedAt = null;
  }

  /** Stops delaying the commit index, because a follower is waiting for it, for example to complete a call. */
  expedite(): void {
    this.streak = 0;
  }

  /** Whether the commit index should wait for entries. Sets `deadline` if so. */
  defers(now: number): boolean {
    if (this.committedAt === null || this.streak < steadyCommits) return false;
    const deadline = this.committedAt + maxCommitDelayMs;
    if (now < deadline) this.deadline = deadline;
    return now < deadline;
  }
}
