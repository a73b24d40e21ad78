import { majority } from '../../consensus/state/quorum.js';
import type { NodeContext } from '../context/context.js';
import { silenceOf, statusOf } from '../loop/failure-detector.js';
import type { AutomaticChanges } from './automatic-changes.js';
import { planRemove } from './changes.js';

export interface UnlistedMembersParts extends NodeContext {
  readonly automaticChanges: AutomaticChanges;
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
    const { replica, options } = this.parts;
    const { removeUnlistedAfterMs: afterMs, minQuorum } = options;
    if (afterMs === undefined) return;
    this.unlistedSince = new Map(this.unlisted().map((id) => [id, this.unlistedSince.get(id) ?? now]));
    const { voters } = replica.configuration;
    for (const [id, since] of this.unlistedSince) {
      const goneMs = Math.min(now - since, silenceOf(replica, id, now) ?? 0);
      if (goneMs < afterMs || statusOf(replica, id, now) !== 'failed') continue;
      if (voters.includes(id) && voters.length <= Math.max(1, minQuorum)) continue;
      void this.remove(id);
      return;
    }
  }

  private async remove(id: string): Promise<void> {
    const { replica, logger, automaticChanges } = this.parts;
    const isDue = (): boolean => statusOf(replica, id, replica.time.now) === 'failed';
    if (await automaticChanges.attempt(planRemove([id]), isDue)) {
      logger.info({ peer: id }, 'a member is removed, because it has left the registry');
    }
  }

  /**
   * The members that the registry does not list. Empty if it lists less than a majority of the voters, because such a
   * registry is probably wrong.
   */
  private unlisted(): string[] {
    const { replica, isListed } = this.parts;
    if (replica.leadership === null) return [];
    const unlisted = replica.others().filter((id) => !isListed(id));
    const { voters } = replica.configuration;
    return voters.filter((id) => !unlisted.includes(id)).length >= majority(voters.length) ? unlisted : [];
  }
}
