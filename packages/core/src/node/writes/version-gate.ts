import { RaftError } from '@raft/base';
import { type CommandNeeds, wholeMachine } from '@raft/base/internal';
import type { ContextWith } from '../shared/shared-parts.js';
import type { ApplyCall } from './apply-call.js';

/**
 * How long a command waits for the version that it needs before it is rejected. This gives the members time to report
 * their versions, and the leader time to raise the cluster's.
 */
const riseMs = 2_000;

export interface VersionGateParts<R> extends ContextWith<'applied' | 'memberCodes' | 'calls'> {
  readonly runner: { readonly version: number };
  /** The application version of a member's code; null while the member is unreachable. */
  versionOf(id: string): number | null;
  release(call: ApplyCall<R>): void;
}

/** Why a command cannot enter the log. */
interface Obstacle {
  /**
   * True if waiting will not help. Otherwise a member is about to report its versions, or a version is about to rise.
   */
  readonly isCertain: boolean;
  readonly error: RaftError;
}

/**
 * Keeps a command out of the log until every member can apply it: the cluster has reached its version, and no member lacks
 * its type. Such a command waits while this node catches up or the version is about to rise, as after a start. Later
 * commands wait behind it, which keeps their order.
 *
 * A command also waits for an edition that is about to rise, so that a new cluster's first command has the latest rules.
 */
export class VersionGate<R> {
  private readonly held: { readonly call: ApplyCall<R>; readonly since: number }[] = [];
  /**
   * Tracks catching up in `term`: `index` is the commit index to reach, and `at` is when this node had applied it
   * (Infinity until then).
   */
  private caughtUp = { term: -1, index: 0, at: Number.POSITIVE_INFINITY };
  /** False once a command has waited for an edition in vain, so that no other is delayed. */
  private awaitsEditions = true;

  constructor(private readonly parts: VersionGateParts<R>) {}

  get size(): number {
    return this.held.length;
  }

  /** False if the call may be proposed now. Otherwise it is later released or rejected. */
  holds(call: ApplyCall<R>): boolean {
    if (this.held.length === 0 && this.isMet(call.needs) && !this.awaitsEdition(call.needs)) return false;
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
    // A named state machine may start only when a command needs it. Request that start for the command at the head of
    // the queue only. Each later command gets its request when it reaches the head.
    const needs = this.held[0]?.call.needs;
    const isUnstarted = typeof needs === 'object' && this.reached(needs.part) === 0;
    this.parts.options.code.want(isUnstarted && !this.obstacleTo(needs).isCertain ? [needs.part] : []);
  }

  /** The cluster's version of the state machine `part`; 0 if it has not started. */
  private reached(part: string): number {
    const { runner, options } = this.parts;
    return part === wholeMachine ? runner.version : (options.hooks.parts?.current()[part] ?? 0);
  }

  private isMet(needs: number | CommandNeeds): boolean {
    if (typeof needs === 'number') return needs <= this.parts.runner.version;
    return needs.version <= this.reached(needs.part) && this.parts.memberCodes.lackingType(needs).length === 0;
  }

  private awaitsEdition(needs: number | CommandNeeds): boolean {
    return typeof needs === 'object' && this.awaitsEditions && this.parts.memberCodes.mayRaiseEdition(needs.part);
  }

  /**
   * Releases a held call for proposing, or rejects it. Returns false if it has to wait longer. `since` is when its wait
   * began.
   */
  private decide(call: ApplyCall<R>, since: number): boolean {
    const { calls, clock, release } = this.parts;
    const waitedMs = clock.now() - Math.max(since, this.caughtUpAt());
    if (this.isMet(call.needs)) {
      if (this.awaitsEdition(call.needs)) {
        if (waitedMs < riseMs) return false;
        this.awaitsEditions = false;
      }
      release(call);
      return true;
    }
    if (waitedMs < 0) return false;
    const { isCertain, error } = this.obstacleTo(call.needs);
    if (!isCertain && waitedMs < riseMs) return false;
    calls.reject(call, error);
    return true;
  }

  private obstacleTo(needs: number | CommandNeeds): Obstacle {
    if (typeof needs === 'number') return this.belowVersion(needs);
    if (needs.part === wholeMachine && needs.version > this.reached(wholeMachine)) {
      return this.belowVersion(needs.version);
    }
    const { memberCodes, options } = this.parts;
    const { part, version, type } = needs;
    const clusterVersion = this.reached(part);
    const below = version > clusterVersion ? memberCodes.below(version, part, clusterVersion === 0) : [];
    const members = below.length > 0 ? below : memberCodes.lackingType(needs);
    const machine = options.code.describe(part);
    let what = `the command needs version ${version} of ${machine}, and the cluster is at ${clusterVersion}`;
    if (below.length === 0 && members.length > 0) what = `not every member has the command '${type}' of ${machine}`;
    else if (clusterVersion === 0 && version === 1) what = `the cluster does not run ${machine} yet`;
    const details = { ...(part !== wholeMachine && { machine: part }), version, clusterVersion, members };
    const names = members.map((id) => memberCodes.describe(id, part));
    return { isCertain: members.some((id) => memberCodes.isKnown(id)), error: rejection(what, names, details) };
  }

  private belowVersion(version: number): Obstacle {
    const { replica, runner, versionOf, memberCodes, options } = this.parts;
    const isShared = (id: string): boolean => id === replica.id && options.code.own.applicationVersion >= version;
    const members = [replica.id, ...replica.others()].filter((id) => (versionOf(id) ?? 0) < version);
    const names = members.map((id) =>
      isShared(id) ? memberCodes.describe(id, wholeMachine) : `${id} (${versionOf(id) ?? 'not reached'})`,
    );
    const what = `the command needs application version ${version}, and the cluster is at ${runner.version}`;
    const error = rejection(what, names, { version, clusterVersion: runner.version, members });
    return { isCertain: members.some((id) => versionOf(id) !== null), error };
  }

  /**
   * The time at which this node caught up with the commit index that it first noted in this term. Infinity until then,
   * because an entry that is not applied yet may have raised the application version.
   */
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

function rejection(what: string, members: readonly string[], details: Record<string, unknown>): RaftError {
  const next =
    members.length === 0
      ? 'Check that the leader reaches every member, and whether it has logged that a migration fails'
      : `Deploy it to, or start, ${members.join(', ')}`;
  return new RaftError('RAFT_UNSUPPORTED_VERSION', `${what}; it was not applied. ${next}`, { details });
}
