import { RaftError } from '@raft/base';
import { type MembershipTarget, rejectionOf, sameIds } from '../../consensus/rules/membership.js';
import type { Plan } from './changes.js';
import { checkVotersWrite, type WriteCheckParts } from './write-check.js';

export interface AutomaticChangesParts extends WriteCheckParts {
  /** Whether a change that a caller has requested is about to begin. It has priority. */
  isRequested(): boolean;
}

/**
 * Starts the membership changes that the leader makes by itself. The caller retries a change that did not begin. A
 * change that waits for its new voters to store an entry blocks no other change, because the other one may remove the
 * very member that it waits for.
 */
export class AutomaticChanges {
  /** The sets of voters that are being checked. */
  private readonly checking = new Set<string>();

  constructor(private readonly parts: AutomaticChangesParts) {}

  /**
   * Resolves with whether the change has begun, and never rejects. `isDue` is called again after any wait, so that a
   * member that has just returned is not removed.
   */
  async attempt(plan: Plan, isDue: () => boolean): Promise<boolean> {
    const { replica, options, logger } = this.parts;
    const { configuration } = replica;
    try {
      const target = plan(configuration);
      if (target === null || !this.mayBegin(target)) return false;
      if (sameIds(target.voters, configuration.voters)) return this.begin(target);
      const key = target.voters.join();
      if (this.checking.has(key)) return false;
      this.checking.add(key);
      await checkVotersWrite(this.parts, target.voters, options.membershipTimeoutMs).finally(() =>
        this.checking.delete(key),
      );
      return replica.configuration === configuration && isDue() && this.begin(plan(configuration) ?? target);
    } catch (error) {
      const { code, message: reason } = RaftError.from(error);
      if (code === 'RAFT_UNSAFE_MEMBERSHIP') logger.warn({ reason }, 'an automatic change of voters is postponed');
      return false;
    }
  }

  private mayBegin(target: MembershipTarget): boolean {
    const { replica, isRequested } = this.parts;
    return replica.leadership !== null && !isRequested() && rejectionOf(replica, replica.leadership, target) === null;
  }

  private begin(target: MembershipTarget): boolean {
    const { replica, driver } = this.parts;
    let isAccepted = false;
    driver.input(() => {
      isAccepted = this.mayBegin(target) && replica.changeMembership(target, driver.time()).accepted;
    });
    return isAccepted;
  }
}
