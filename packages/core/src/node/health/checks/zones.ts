import type { HealthFinding } from '@raft/base';
import { zoneRiskOf } from '@raft/base/internal';
import type { NodeContext } from '../../context/context.js';
import { isProven, type MemberFacts } from '../../membership/zones.js';
import type { Crowding } from '../../monitoring/crowding.js';
import type { BuiltInProbe } from '../run-probe.js';

const nextStep = 'run three or five voters in three zones, with fewer than half of them in each';

/** On the leader, if a voter has a zone: whether the loss of one zone would end the quorum. */
export function zonesCheck({ replica, clock }: NodeContext, facts: MemberFacts, crowding: Crowding): BuiltInProbe {
  const applies = (): boolean =>
    replica.leadership !== null && replica.configuration.voters.some((id) => facts.zoneOf(id) !== undefined);
  const probe = (): HealthFinding | null =>
    applies() ? findingOf(replica.configuration.voters, facts, crowding.hasLasted(clock.now())) : null;
  return Object.assign(probe, { applies });
}

function findingOf(voters: readonly string[], facts: MemberFacts, hasLasted: boolean): HealthFinding {
  const message = zoneRiskOf(voters, facts);
  if (message === null) {
    const unknown = voters.filter((id) => facts.zoneOf(id) === undefined);
    const caveat = unknown.length === 0 ? '' : `, but the zone of ${unknown.join(', ')} is unknown`;
    return { level: 'healthy', message: `no zone has half of the voters or more${caveat}` };
  }
  // A deploy passes through such states, but a voter that keeps restarting must not hide one that lasts.
  const isDue = hasLasted || voters.every((id) => isProven(id, facts));
  return isDue ? { level: 'degraded', message, nextStep } : { level: 'healthy', message };
}
