import type { Member } from '../../contracts/configuration.js';
import type { AppendRequest } from '../../contracts/messages.js';
import type { ReplicaOptions } from './options.js';
import { type PeerIdentity, speakerOf } from './peer-identity.js';
import { InflightWindow, Progress } from './progress.js';
import { ReadQueue } from './read-queue.js';
import { RoundStarts } from './round-starts.js';

/** A member that was removed, and is still sent the entry that says so. */
interface Departure {
  readonly configurationIndex: number;
  readonly deadline: number;
}

interface Uncommitted {
  readonly lastIndex: number;
  readonly bytes: number;
}

/** What only a leader has, for as long as it leads. */
export class Leadership {
  readonly progress = new Map<string, Progress>();
  readonly reads = new ReadQueue();
  /** The appends of this turn, by their first entry: what several followers need is one object, encoded once. */
  readonly shared = new Map<number, AppendRequest>();
  /** The newest heartbeat round; each has a number of its own within the term. */
  round = 0;
  readonly roundStarts = new RoundStarts();
  heartbeatDeadline: number;
  /** Unless a quorum is heard from before this, the leader steps down. Only ever too early: checked again when due. */
  quorumDeadline: number;
  transfer: Transfer | null = null;
  /** Another node was told to stand for election in this term: nothing rests on the lease any more. */
  timeoutNowSent = false;
  /** A change has left the leader out: it goes at this time at the latest. Infinity while it stays. */
  leavesAt = Number.POSITIVE_INFINITY;
  /** Something arrived that may move the commit index. */
  commitMayAdvance = false;
  /** The commit index moved in this turn: followers hear of it with the next entries, or in the next turn. */
  commitHasMoved = false;
  /** Set while entries wait to be committed: since when the progress towards that has been `mark`. */
  stall: { readonly mark: number; readonly since: number } | null = null;
  /** When `stall` is next brought up to date: about once a heartbeat. */
  commitCheckAt = 0;
  private readonly departures = new Map<string, Departure>();
  private uncommitted: Uncommitted[] = [];
  private uncommittedTotal = 0;

  /**
   * `firstIndex` is the entry of its own with which the leader began; what it inherited is committed by that entry only
   * (§5.4.2), and reads wait for it.
   */
  constructor(
    readonly firstIndex: number,
    readonly since: number,
    /** Cluster time when leadership began: later entries add what the monotonic clock has moved. */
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

  /** Somebody else is to lead: meanwhile nothing is proposed. */
  get isHandingOver(): boolean {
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
   * Keeps one progress for each of `followers`; new ones start at `next`. Who left is sent entries until the one at
   * `configurationIndex`, which removed it, has arrived there as committed: so it learns of it.
   */
  track(followers: readonly Member[], next: number, now: number, configurationIndex: number): void {
    for (const id of this.progress.keys()) {
      const follower = followers.find((member) => member.id === id);
      if (follower !== undefined) {
        // Removed and added again, or let in anew with other data: what it had then is not what it has now.
        const isBack = this.departures.delete(id);
        if (isBack || this.hasOtherData(follower)) this.progress.delete(id);
      } else if (!this.departures.has(id)) {
        this.departures.set(id, { configurationIndex, deadline: now + 5 * this.options.electionTimeoutMaxMs });
      }
    }
    for (const { id } of followers) if (!this.progress.has(id)) this.progress.set(id, this.newProgress(next, now));
  }

  private hasOtherData({ id, incarnation }: Member): boolean {
    const counted = this.dataOf(id);
    return incarnation !== '' && counted !== undefined && counted !== incarnation;
  }

  /** A follower in another life may have lost what it acknowledged: where the logs agree is found out anew. */
  heard({ id, life, incarnation }: PeerIdentity, next: number, now: number): void {
    const progress = this.progress.get(id);
    if (progress === undefined || progress.life === life) return;
    // Whoever has come in the place of one that left is not told that it was removed.
    if (progress.life !== '' && this.dataOf(id) !== incarnation && this.departures.delete(id)) {
      this.progress.delete(id);
      return;
    }
    const fresh = progress.life === '' ? progress : this.newProgress(next, now);
    fresh.life = life;
    this.progress.set(id, fresh);
  }

  /** The data whose acknowledgements are counted as this follower's; undefined when it has not been heard. */
  dataOf(id: string): string | undefined {
    const life = this.progress.get(id)?.life ?? '';
    return life === '' ? undefined : speakerOf(id, life).incarnation;
  }

  private newProgress(next: number, now: number): Progress {
    const { maxInflightAppends, maxInflightBytes } = this.options;
    return new Progress(next, now, new InflightWindow(maxInflightAppends, maxInflightBytes));
  }

  /** Forgets those who left once they know, or cannot be told. */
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

/** Leadership on its way to another node: meanwhile nothing is proposed. */
export interface Transfer {
  readonly target: string;
  /** The leader goes on leading, in a new term, when nobody has taken over by then. */
  readonly deadline: number;
  /** The target has been told to stand for election. */
  readonly sent: boolean;
}
