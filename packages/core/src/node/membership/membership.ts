import type { CallOptions, MembershipOptions, MembershipResult, NewMember, ReachOptions } from '@raft/base';
import { RaftError, TimeoutError } from '@raft/base';
import {
  type MembershipRejection,
  type MembershipTarget,
  rejectionOf,
  sameIds,
} from '../../consensus/rules/membership.js';
import { memberOf } from '../../log/configuration.js';
import { checkConfigurationSize, checkDialable, checkMember } from '../../log/member-checks.js';
import type { Found } from '../identity/who-is-at.js';
import { notLeader } from '../loop/error-factories.js';
import type { ContextWith } from '../shared/shared-parts.js';
import type { AddressCheck } from './address-check.js';
import type { Autopilot } from './autopilot.js';
import {
  isAtLimit,
  type Plan,
  planAdd,
  planDemote,
  planPromote,
  planRemove,
  planReset,
  planSwap,
  planUpdate,
  waitsForVacancy,
} from './changes.js';
import { checkMayGrow } from './first-member.js';
import { planJoin } from './join-plan.js';
import type { NewMembers } from './new-members.js';
import { leadershipLost, rejection } from './rejections.js';
import { checkVotersWrite } from './write-check.js';

export interface MembershipParts extends ContextWith<'driver' | 'conditions' | 'capabilities' | 'peers'> {
  readonly autopilot: Pick<Autopilot, 'isStable' | 'hasCaughtUp' | 'isExpedited'>;
  readonly newMembers: NewMembers;
  readonly addressCheck: AddressCheck;
  /** Ends the leader tasks before a change that costs this node its leadership. */
  readonly taskDrain: {
    before<T>(resign: (timeoutMs: number) => Promise<T>, timeoutMs: number, options?: CallOptions): Promise<T>;
  };
  /** Resolves once a majority has confirmed the current leader. */
  confirmLeader(timeoutMs: number, options: CallOptions | undefined): Promise<unknown>;
}

/** The steps that an earlier pass through `change` has completed, and that need not be repeated. */
interface Preparation {
  /** The leader tasks have ended. */
  readonly isDrained?: boolean;
  /** The index of an entry that was just appended, which `checkVotersWrite` can use instead of appending its own. */
  readonly testIndex?: number | undefined;
}

/** Membership changes, on the leader. They run one at a time, and are idempotent. */
export class Membership {
  /** Whether a change is waiting for its new voters to store an entry. It counts as in progress. */
  isChecking = false;

  constructor(private readonly parts: MembershipParts) {}

  /** Adds a learner and, unless it is to stay one, waits until it is promoted. */
  async add(member: NewMember, timeoutMs: number, options?: ReachOptions): Promise<MembershipResult> {
    const plan = planAdd(member);
    const { driver, replica, newMembers } = this.parts;
    const deadline = driver.time().now + timeoutMs;
    const left = (): number => Math.max(1, deadline - driver.time().now);
    await newMembers.checkStorage(member.id);
    const found = await this.checkNewNode(member, left(), options);
    const added = await this.change(plan, left(), options);
    if (options?.dryRun !== true) return member.learner === true ? added : this.untilVoter(member.id, left(), options);
    const waits = member.learner !== true && isAtLimit(replica.configuration.voters.length, this.parts.options);
    return { ...added, ...(found?.zone && { zone: found.zone }), ...(found && waits && { waitsForVacancy: true }) };
  }

  /** Adds a node that has asked for it. It does not wait for the promotion. */
  async join({ id, address, port }: NewMember, timeoutMs: number): Promise<MembershipResult> {
    return this.change(planJoin({ id, address, port }, this.parts.replica), timeoutMs);
  }

  /** Lets a member restart with empty storage. If it was a voter, waits until it is promoted again. */
  async reset(
    id: string,
    place: Partial<Pick<NewMember, 'address' | 'port'>>,
    timeoutMs: number,
    options?: ReachOptions,
  ): Promise<MembershipResult> {
    const { replica } = this.parts;
    if (id === replica.id) {
      const message = `'${id}' is the leader and has its data, so nothing was changed: run transferLeadership() before replacing its storage`;
      throw new RaftError('RAFT_INVALID_PEER', message);
    }
    await this.checkAddress(id, place, timeoutMs, options);
    const reset = await this.change(planReset(id, place), timeoutMs, options);
    if (options?.dryRun === true) return reset;
    this.parts.newMembers.forgetData(id);
    const willVote = memberOf(replica.configuration, id)?.promote === true;
    return willVote ? this.untilVoter(id, timeoutMs, options) : reset;
  }

  /**
   * Waits until the learner is promoted. If the cluster already has `maxVoters` voters, waits only until the learner is
   * ready for promotion.
   */
  private async untilVoter(id: string, timeoutMs: number, options?: ReachOptions): Promise<MembershipResult> {
    const { replica, autopilot } = this.parts;
    const isWaiting = (): boolean =>
      waitsForVacancy(id, replica.configuration, this.parts.options) && autopilot.isStable(id, replica.time.now);
    const isDone = (): boolean => this.isSettled() && (replica.configuration.voters.includes(id) || isWaiting());
    const next = 'it is promoted once it has been healthy for stabilizationTimeMs';
    await this.untilCaughtUp([id], isDone, next, timeoutMs, options);
    return { index: replica.log.configurationIndex };
  }

  /**
   * Waits until `isDone` reports that the learners `ids` have caught up. Fails early if one is unreachable or in
   * another cluster for `reachTimeoutMs`. `next` is advice for the error message.
   */
  private untilCaughtUp(
    ids: readonly string[],
    isDone: () => boolean,
    next: string,
    timeoutMs: number,
    options?: ReachOptions,
  ): Promise<void> {
    const { replica, newMembers, autopilot } = this.parts;
    const { reachTimeoutMs = Number.POSITIVE_INFINITY } = options ?? {};
    let fineAt = replica.time.now;
    const check = (): boolean => {
      if (isDone()) return true;
      const stuck = ids.find((id) => newMembers.isStuck(id));
      if (stuck === undefined) fineAt = replica.time.now;
      else if (replica.time.now - fineAt >= reachTimeoutMs) throw newMembers.notCaughtUp(stuck, next);
      return false;
    };
    const slowest = (): string => ids.find((id) => !autopilot.hasCaughtUp(id, replica.time.now)) ?? ids[0]!;
    return this.until(check, timeoutMs, options, () => newMembers.notCaughtUp(slowest(), next));
  }

  remove(id: string, timeoutMs: number, options?: MembershipOptions): Promise<MembershipResult> {
    return this.change(planRemove([id]), timeoutMs, options);
  }

  /** Waits until the learner has caught up, because a lagging voter would delay commits. */
  async promote(id: string, timeoutMs: number, options?: ReachOptions): Promise<MembershipResult> {
    const { replica, autopilot } = this.parts;
    const isReady = (): boolean =>
      !replica.configuration.learners.includes(id) || autopilot.hasCaughtUp(id, replica.time.now);
    const next = 'promote it when it has caught up';
    if (options?.dryRun === true && !isReady()) throw this.parts.newMembers.notCaughtUp(id, next);
    await this.untilCaughtUp([id], isReady, next, timeoutMs, options);
    return this.change((configuration) => planPromote([id], replica.leadership)(configuration), timeoutMs, options);
  }

  demote(id: string, timeoutMs: number, options?: MembershipOptions): Promise<MembershipResult> {
    return this.change(planDemote(id), timeoutMs, options);
  }

  async update(
    id: string,
    address: string,
    port: number | undefined,
    timeoutMs: number,
    options?: MembershipOptions,
  ): Promise<MembershipResult> {
    await this.checkAddress(id, { address, port }, timeoutMs, options);
    return this.change(planUpdate(id, address, port), timeoutMs, options);
  }

  /** Lets the new members catch up as learners, then swaps them for the old ones in one joint change. */
  async replace(
    add: readonly NewMember[],
    remove: readonly string[],
    timeoutMs: number,
    options?: ReachOptions,
  ): Promise<MembershipResult> {
    for (const member of add) checkMember(member);
    const both = add.find(({ id }) => remove.includes(id));
    if (both !== undefined) {
      const message = `'${both.id}' is listed both to add and to remove`;
      const next = `to put an empty node in its place, use replaceNode('${both.id}')`;
      throw new RaftError('RAFT_INVALID_PEER', `${message}: ${next}`);
    }
    await Promise.all(add.map((member) => this.checkNewNode(member, timeoutMs, options)));
    if (options?.dryRun === true) return this.checkReplacement(add, remove, timeoutMs, options);
    for (const { id } of add) await this.parts.newMembers.checkStorage(id);
    const { signal } = options ?? {};
    let expectedIndex = options?.expectedIndex;
    /** Options that require the configuration to be unchanged since the last step. */
    const asItWas = (): MembershipOptions => ({
      ...(signal !== undefined && { signal }),
      ...(expectedIndex !== undefined && { expectedIndex }),
    });
    for (const member of add) {
      const { index } = await this.change(planAdd({ ...member, learner: true }), timeoutMs, asItWas());
      if (expectedIndex !== undefined) expectedIndex = index;
    }
    const joining = add.filter(({ learner }) => learner !== true).map(({ id }) => id);
    const { autopilot, replica } = this.parts;
    const isReady = (id: string): boolean =>
      replica.configuration.voters.includes(id) || autopilot.isStable(id, replica.time.now);
    const caughtUp = (): boolean => joining.every(isReady);
    await this.untilCaughtUp(joining, caughtUp, 'nothing was removed', timeoutMs, options);
    return this.change(
      (configuration) => planSwap(joining, remove, replica.leadership)(configuration),
      timeoutMs,
      asItWas(),
    );
  }

  /** The dry run of `replace`. The new members have no log yet, so it checks only that they can be added and that a voter remains. */
  private checkReplacement(
    add: readonly NewMember[],
    remove: readonly string[],
    timeoutMs: number,
    options: MembershipOptions,
  ): Promise<MembershipResult> {
    const plans = add.map((member) => planAdd({ ...member, learner: true }));
    if (add.every(({ learner }) => learner === true)) plans.push(planRemove(remove));
    const all: Plan = (current) => {
      let next = current;
      for (const plan of plans) next = Object.assign({}, next, plan(next));
      return next;
    };
    return this.change(all, timeoutMs, options);
  }

  /** Whether a change could begin now. */
  get isIdle(): boolean {
    const { leadership, commit } = this.parts.replica;
    if (leadership === null || leadership.isTransferring || commit < leadership.firstIndex) return false;
    return this.isSettled() && !this.isChecking;
  }

  /** A node that is no member yet must answer at its address before anything changes. */
  private async checkNewNode(member: NewMember, timeoutMs: number, options?: ReachOptions): Promise<Found | null> {
    const { replica, addressCheck } = this.parts;
    // This throws what the plan would throw after the wait.
    planAdd(member)(replica.configuration);
    const isMember = memberOf(replica.configuration, member.id) !== undefined;
    return isMember ? null : addressCheck.ofNewNode(member, timeoutMs, options);
  }

  /** Checks an address that is new for this member. What is not given stays as it is. */
  private async checkAddress(
    id: string,
    given: { readonly address?: string | undefined; readonly port?: number | undefined },
    timeoutMs: number,
    options?: MembershipOptions,
  ): Promise<void> {
    const before = memberOf(this.parts.replica.configuration, id);
    // The plan of the change rejects a non-member.
    if (before === undefined) return;
    const { address = before.address, port = before.port } = given;
    if (address === before.address && port === before.port) return;
    checkMember({ id, address, port });
    if (address !== before.address) checkDialable(id, address);
    await this.parts.addressCheck.ofMember({ id, address, port }, timeoutMs, options);
  }

  /** No change is in progress. */
  private isSettled(): boolean {
    const { configuration, log, commit } = this.parts.replica;
    return configuration.oldVoters === null && log.configurationIndex <= commit;
  }

  /** Makes one change, and resolves when it is complete. */
  async change(
    plan: Plan,
    timeoutMs: number,
    options?: MembershipOptions,
    { isDrained = false, testIndex }: Preparation = {},
  ): Promise<MembershipResult> {
    const { replica, driver } = this.parts;
    await this.untilReady(timeoutMs, options);
    const expected = options?.expectedIndex;
    const actual = replica.log.configurationIndex;
    if (expected !== undefined && expected !== actual) {
      const message = `the configuration has index ${actual}, not ${expected}: read it again and retry the change`;
      throw new RaftError('RAFT_CONFIG_MISMATCH', message, { details: { expected, actual } });
    }
    if (!this.isSettled() || this.isChecking) throw rejection('inProgress');
    const planned = plan(replica.configuration);
    if (planned === null) {
      await this.confirmLeadership(timeoutMs, options);
      return { index: actual };
    }
    checkMayGrow(this.parts, planned);
    checkConfigurationSize(replica.configuration, planned, this.parts.capabilities.limit);
    const needsCheck = this.checkAllowed(planned);
    if (options?.dryRun === true) {
      if (needsCheck) await checkVotersWrite(this.parts, planned.voters, timeoutMs, options);
      return { index: actual };
    }
    this.isChecking = true;
    let tested: number | undefined;
    try {
      if (needsCheck) tested = await checkVotersWrite(this.parts, planned.voters, timeoutMs, options, testIndex);
    } finally {
      this.isChecking = false;
    }
    // A promotion records the learner's incarnation, which may have changed during the check.
    const target = plan(replica.configuration) ?? planned;
    if (!isDrained && this.deposesLeader(target)) {
      // The configuration may change during the wait, so everything is checked again.
      const again = (leftMs: number): Promise<MembershipResult> => {
        const hasWaited = timeoutMs - leftMs > replica.options.heartbeatIntervalMs;
        return this.change(plan, leftMs, options, { isDrained: true, testIndex: hasWaited ? undefined : tested });
      };
      return this.parts.taskDrain.before(again, timeoutMs, options);
    }
    let rejected: MembershipRejection | null = null;
    let index = 0;
    driver.input(() => {
      const outcome = replica.changeMembership(target, driver.time());
      if (outcome.accepted) index = outcome.index;
      else rejected = outcome.reason;
    });
    if (rejected !== null) throw rejected === 'notLeader' ? notLeader(replica) : rejection(rejected);
    // The caller may shut a removed node down at once, so a removed leader must have stepped down by then.
    const isLeaving = (): boolean => replica.leadership !== null && replica.wasRemoved(replica.id);
    await this.until(
      () => this.isSettled() && replica.committedConfigurationIndex >= index && !isLeaving(),
      timeoutMs,
      options,
      () => {
        const message = 'the change was appended but is not complete yet; it may still complete';
        return new TimeoutError(message, { indeterminate: true });
      },
    );
    return { index: replica.log.configurationIndex };
  }

  /** Throws if consensus rejects the change. Returns whether it changes the voters, which must then be checked. */
  private checkAllowed(target: MembershipTarget): boolean {
    const { replica } = this.parts;
    const reason = replica.leadership === null ? 'notLeader' : rejectionOf(replica, replica.leadership, target);
    const changesVoters = !sameIds(target.voters, replica.configuration.voters);
    // Ignore `losesQuorum` for a change of voters, because a new leader has not received from all members yet.
    // `checkVotersWrite` then decides whether there is a quorum.
    if (reason === null || (reason === 'losesQuorum' && changesVoters)) return changesVoters;
    throw reason === 'notLeader' ? notLeader(replica) : rejection(reason);
  }

  /** Whether the change would be accepted, and leaves this leader without a vote. */
  private deposesLeader(target: MembershipTarget): boolean {
    const { replica } = this.parts;
    const { leadership, id } = replica;
    return leadership !== null && !target.voters.includes(id) && rejectionOf(replica, leadership, target) === null;
  }

  /**
   * Confirms with a majority that this node is still the leader. Without this, a deposed leader could answer "nothing
   * to change" from an outdated configuration.
   */
  private async confirmLeadership(timeoutMs: number, options?: CallOptions): Promise<void> {
    const { replica, confirmLeader } = this.parts;
    const { leadership } = replica;
    await confirmLeader(timeoutMs, options);
    if (replica.leadership !== leadership) throw leadershipLost();
  }

  /** Waits until this leader has committed an entry of its own term. Before that, it must not change the membership. */
  private untilReady(timeoutMs: number, options?: CallOptions): Promise<void> {
    const { replica } = this.parts;
    const isReady = (): boolean => replica.leadership !== null && replica.commit >= replica.leadership.firstIndex;
    return this.until(isReady, timeoutMs, options, () => {
      return new TimeoutError('the leader could not commit anything; nothing was changed', {
        retryable: true,
      });
    });
  }

  /** Waits for a condition, and fails if the current leadership ends. */
  private until(
    check: () => boolean,
    timeoutMs: number,
    options: CallOptions | undefined,
    late: () => RaftError,
  ): Promise<void> {
    const { replica, conditions } = this.parts;
    if (replica.leadership === null) return Promise.reject(notLeader(replica));
    const { leadership } = replica;
    const poll = (): boolean => {
      if (replica.leadership === leadership) return check();
      // A leader that removes itself steps down when the change commits, which is a success.
      if (replica.wasRemoved(replica.id) && check()) return true;
      throw leadershipLost();
    };
    return conditions.until(poll, late, timeoutMs, options);
  }
}
