import type { AppendRequest, Member } from '@raft/base';
import { CommitNotice } from './commit-notice.js';
import type { ReplicaOptions } from './options.js';
import { type PeerIdentity, parseBootId } from './peer-identity.js';
import { InflightWindow, Progress } from './progress.js';
import { ReadQueue } from './read-queue.js';
import { RoundStarts } from './round-starts.js';

/** A removed member that is still sent the entry that removes it. */
interface Departure {
  readonly configurationIndex: number;
  readonly deadline: number;
}

interface Uncommitted {
  readonly lastIndex: number;
  readonly bytes: number;
}

/** The volatile state of a leader, for one term. */
export class Leadership {
  readonly progress = new Map<string, Progress>();
  readonly reads = new ReadQueue();
  /** The appends of the current drain, by first index, so that followers share one object that is encoded once. */
  readonly shared = new Map<number, AppendRequest>();
  /** The latest heartbeat round. Strictly increasing within the term. */
  round = 0;
  readonly roundStarts = new RoundStarts();
  heartbeatDeadline: number;
  /**
   * The leader steps down at this time unless it has had contact with a quorum. It is a lower bound, recomputed when
   * reached.
   */
  quorumDeadline: number;
  transfer: Transfer | null = null;
  /**
   * Whether this leader has told a follower to campaign at once (TimeoutNow) in this term. That follower can be elected
   * at any moment, so the leader has no lease from then on.
   */
  timeoutNowSent = false;
  /** The latest time at which a removed leader steps down; otherwise Infinity. */
  leavesAt = Number.POSITIVE_INFINITY;
  /** An input may have advanced the commit index. */
  commitMayAdvance = false;
  /** The commit index advanced in this drain. Followers learn it with the next entries, or in the next drain. */
  commitHasMoved = false;
  readonly commitNotice = new CommitNotice();
  /**
   * Set while a commit waits for followers. `mark` is a number that changes whenever they make progress, and `since` is
   * when it last changed. See `rules/check-commit-stall.ts`.
   */
  stall: { readonly mark: number; readonly since: number } | null = null;
  /** When `stall` is next updated: about once per heartbeat. */
  commitCheckAt = 0;
  private readonly departures = new Map<string, Departure>();
  private uncommitted: Uncommitted[] = [];
  private uncommittedTotal = 0;

  /**
   * `firstIndex` is the leader's no-op entry. Entries of earlier terms commit only with it (§5.4.2), and reads wait for
   * it.
   */
  constructor(
    readonly firstIndex: number,
    readonly since: number,
    /** Cluster time when leadership began. Later entries add the elapsed monotonic time. */
    readonly clusterTimeAtStart: number,
    private readonly options: ReplicaOptions,
  ) {
    this.heartbeatDeadline = since;
    this.quorumDeadline = since + options.electionTimeoutMaxMs;
  }

  beginRound(now: number): void {
    this.round++;
    this.roundStarts.begin(this.round, now);
  }

  clusterTime(now: number): number {
    return this.clusterTimeAtStart + Math.max(0, now - this.since);
  }

  /** Leadership is being transferred; proposals are not accepted meanwhile. */
  get isTransferring(): boolean {
    return this.transfer !== null || this.leavesAt < Number.POSITIVE_INFINITY;
  }

  get uncommittedBytes(): number {
    return this.uncommittedTotal;
  }

  proposed(lastIndex: number, bytes: number): void {
    this.uncommitted.push({ lastIndex, bytes });
    this.uncommittedTotal += bytes;
  }

  committed(index: number): void {
    let done = 0;
    while (done < this.uncommitted.length && this.uncommitted[done]!.lastIndex <= index) {
      this.uncommittedTotal -= this.uncommitted[done]!.bytes;
      done++;
    }
    if (done > 0) this.uncommitted = this.uncommitted.slice(done);
  }

  /**
   * Keeps one progress for each of `followers`; new ones start at `next`. A removed member is sent entries until it
   * knows that its removal, at `configurationIndex`, is committed.
   */
  track(followers: readonly Member[], next: number, now: number, configurationIndex: number): void {
    for (const id of this.progress.keys()) {
      const follower = followers.find((member) => member.id === id);
      if (follower !== undefined) {
        // The member was re-added, or readmitted with another incarnation: its old progress is invalid.
        const isBack = this.departures.delete(id);
        if (isBack || this.hasIncarnationMismatch(follower)) this.progress.delete(id);
      } else if (!this.departures.has(id)) {
        this.departures.set(id, { configurationIndex, deadline: now + 5 * this.options.electionTimeoutMaxMs });
      }
    }
    for (const { id } of followers) if (!this.progress.has(id)) this.progress.set(id, this.newProgress(next, now));
  }

  private hasIncarnationMismatch({ id, incarnation }: Member): boolean {
    const counted = this.incarnationOf(id);
    return incarnation !== '' && counted !== undefined && counted !== incarnation;
  }

  /**
   * Notes which run of a follower's process has sent a message. A follower that has restarted may have lost
   * acknowledged entries, so its progress is reset and its log is probed again.
   */
  heard({ id, life, incarnation }: PeerIdentity, next: number, now: number): void {
    const progress = this.progress.get(id);
    if (progress === undefined || progress.life === life) return;
    // The removed member now runs on other storage, so it is a different node. Stop sending it the entry that removes
    // it.
    if (progress.life !== '' && this.incarnationOf(id) !== incarnation && this.departures.delete(id)) {
      this.progress.delete(id);
      return;
    }
    const fresh = progress.life === '' ? progress : this.newProgress(next, now);
    fresh.life = life;
    this.progress.set(id, fresh);
  }

  /** The incarnation whose acknowledgements count for this follower; undefined before the first contact. */
  incarnationOf(id: string): string | undefined {
    const life = this.progress.get(id)?.life ?? '';
    return life === '' ? undefined : parseBootId(id, life).incarnation;
  }

  private newProgress(next: number, now: number): Progress {
    const { maxInflightAppends, maxInflightBytes } = this.options;
    return new Progress(next, now, new InflightWindow(maxInflightAppends, maxInflightBytes));
  }

  /** Stops tracking removed members once they know of their removal, or their deadline has passed. */
  dropDeparted(now: number): void {
    for (const [id, { configurationIndex, deadline }] of this.departures) {
      const { match, commitSent } = this.progress.get(id)!;
      const knows = match >= configurationIndex && commitSent >= configurationIndex;
      if (!knows && now < deadline) continue;
      this.departures.delete(id);
      this.progress.delete(id);
    }
  }
}

/** A leadership transfer in progress. Proposals are not accepted meanwhile. */
export interface Transfer {
  readonly target: string;
  /**
   * If the target is not leader by then, the transfer is aborted; after TimeoutNow, this node campaigns in a new term.
   */
  readonly deadline: number;
  /** TimeoutNow was sent to the target. */
  readonly sent: boolean;
}
