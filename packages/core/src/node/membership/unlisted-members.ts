import { majority } from '../../consensus/state/quorum.js';
import { silenceOf, statusOf } from '../loop/failure-detector.js';
import { planRemove } from './changes.js';
import { type ChangingParts, tryChange } from './try-change.js';

export interface UnlistedMembersParts extends ChangingParts {
  isListed(id: string): boolean;
}

/**
 * Runs on the leader: removes members that have left the registry and are silent. The registry alone removes nobody: a
 * member that responds stays, and the change needs a majority of the old voters and of the new ones like any other.
 */
export class UnlistedMembers {
  private unlistedSince = new Map<string, number>();

  constructor(private readonly parts: UnlistedMembersParts) {}

  poll(now: number): void {
    const { replica, options, logger } = this.parts;
    const { removeUnlistedAfterMs: afterMs, minQuorum } = options;
    if (afterMs === undefined) return;
    this.unlistedSince = new Map(this.unlisted().map((id) => [id, this.unlistedSince.get(id) ?? now]));
    const { voters } = replica.configuration;
    for (const [id, since] of this.unlistedSince) {
      const goneMs = Math.min(now - since, silenceOf(replica, id, now) ?? 0);
      if (goneMs < afterMs || statusOf(replica, id, now) !== 'failed') continue;
      if (voters.includes(id) && voters.length <= Math.max(1, minQuorum)) continue;
      const log = (): void => logger.info({ peer: id }, 'a member is removed, because it has left the registry');
      tryChange(this.parts, planRemove([id]), log);
      return;
    }
  }

  /**
   * The members that the registry does not list. Empty unless it lists a majority of the voters, because the registry
   * is then probably wrong.
   */
  private unlisted(): string[] {
    const { replica, isListed } = this.parts;
    if (replica.leadership === null) return [];
    const unlisted = replica.others().filter((id) => !isListed(id));
    const { voters } = replica.configuration;
    return voters.filter((id) => !unlisted.includes(id)).length >= majority(voters.length) ? unlisted : [];
  }
}
