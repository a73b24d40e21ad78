import type { ContextWith } from '../shared/shared-parts.js';
import type { Plan } from './changes.js';

export type ChangingParts = ContextWith<'driver'>;

/**
 * Starts a change on the leader at once, so that the caller's checks still hold. `onAccepted` is not called if consensus
 * rejects it, for example during another change.
 */
export function tryChange({ replica, driver }: ChangingParts, plan: Plan, onAccepted: () => void): void {
  const target = plan(replica.configuration);
  if (target === null) return;
  driver.input(() => {
    if (replica.changeMembership(target, driver.time()).accepted) onAccepted();
  });
}
