import type { Replica } from '../../consensus/replica.js';
import type { Clock } from '../../contracts/clock.js';
import { RaftError } from '../../contracts/errors.js';
import type { Calls } from '../loop/pending-calls.js';
import type { ApplyCall } from './proposal.js';

/** Time for the members to state their versions, and for the leader to raise the cluster's. */
const riseMs = 2_000;

export interface VersionGateParts<R> {
  readonly replica: Pick<Replica, 'id' | 'others' | 'leader' | 'term' | 'log' | 'commit' | 'leaderCommit'>;
  readonly applied: { readonly current: number };
  readonly runner: { readonly version: number };
  readonly calls: Calls;
  readonly clock: Clock;
  /** The application version of a member's code; null while it is not reached. */
  versionOf(id: string): number | null;
  release(call: ApplyCall<R>): void;
}

/**
 * Keeps commands above the cluster's application version out of the log. Such a command waits while this node catches up or
 * the version is about to rise, as after a start. Later commands wait behind it, which keeps their order.
 */
export class VersionGate<R> {
  private readonly held: { readonly call: ApplyCall<R>; readonly since: number }[] = [];
  /** The term in which this node has applied what was committed, and since when. */
  private caughtUp = { term: -1, index: 0, at: Number.POSITIVE_INFINITY };

  constructor(private readonly parts: VersionGateParts<R>) {}

  get size(): number {
    return this.held.length;
  }

  /** False if the call may be proposed now. Otherwise it is later released or rejected. */
  holds(call: ApplyCall<R>): boolean {
    if (this.held.length === 0 && call.version <= this.parts.runner.version) return false;
    this.held.push({ call, since: this.parts.clock.now() });
    this.poll();
    return true;
  }

  poll(): void {
    if (this.held.length === 0) return;
    let decided = 0;
    for (const { call, since } of this.held) {
      if (!call.settled && !this.decide(call, since)) break;
      decided++;
    }
    this.held.splice(0, decided);
  }

  /** Returns false if the call has to wait. */
  private decide(call: ApplyCall<R>, since: number): boolean {
    const { replica, runner, calls, clock, versionOf, release } = this.parts;
    if (call.version <= runner.version) {
      release(call);
      return true;
    }
    const waitedMs = clock.now() - Math.max(since, this.caughtUpAt());
    if (waitedMs < 0) return false;
    const members = [replica.id, ...replica.others()].filter((id) => (versionOf(id) ?? 0) < call.version);
    if (members.every((id) => versionOf(id) === null) && waitedMs < riseMs) return false;
    const names = members.map((id) => `${id} (${versionOf(id) ?? 'not reached'})`).join(', ');
    const next =
      members.length === 0 ? 'Check that the leader reaches every member' : `Deploy it to, or start, ${names}`;
    const message = `the command needs application version ${call.version}, and the cluster is at ${runner.version}; it was not applied. ${next}`;
    const details = { version: call.version, clusterVersion: runner.version, members };
    calls.reject(call, new RaftError('RAFT_UNSUPPORTED_VERSION', message, { details }));
    return true;
  }

  /** Infinity while this node's version may be out of date. */
  private caughtUpAt(): number {
    const { replica, applied, clock } = this.parts;
    const { leader, term, log, commit, leaderCommit } = replica;
    if (leader === null || log.termAt(commit) !== term) return Number.POSITIVE_INFINITY;
    if (this.caughtUp.term !== term) {
      this.caughtUp = {
        term,
        index: Math.max(commit, leader === replica.id ? 0 : leaderCommit),
        at: Number.POSITIVE_INFINITY,
      };
    }
    if (applied.current >= this.caughtUp.index) this.caughtUp.at = Math.min(this.caughtUp.at, clock.now());
    return this.caughtUp.at;
  }
}
