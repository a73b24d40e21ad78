/** What the loss of a zone would do, in words. The console bundles this file, so it uses nothing of Node. */
import { crowdedVoters, type MemberFacts } from './zones.js';

type Zones = Pick<MemberFacts, 'zoneOf'>;

const crowdedZones = (voters: readonly string[], zones: Zones): (string | undefined)[] =>
  [...new Set(crowdedVoters(voters, zones).map((id) => zones.zoneOf(id)))].sort();

/** Names each zone whose loss would end the quorum of `voters`; null if there is none. */
export function zoneRiskOf(voters: readonly string[], zones: Zones): string | null {
  const risks = crowdedZones(voters, zones).map((zone) => {
    const there = voters.filter((id) => zones.zoneOf(id) === zone).sort();
    const share = voters.length === 1 ? 'the only voter' : `${there.length} of the ${voters.length} voters`;
    return `losing zone ${zone} would lose the quorum: it has ${share} (${there.join(', ')})`;
  });
  return risks.length === 0 ? null : risks.join('; ');
}

/**
 * The risk after a change of the voters. `isNew` says that it names a zone whose loss the cluster survives today.
 * @internal
 */
export function zoneRiskOfChange(
  members: readonly { readonly id: string; readonly zone?: string | undefined }[],
  before: readonly string[],
  after: readonly string[],
): { readonly message: string; readonly isNew: boolean } | null {
  const zones: Zones = { zoneOf: (id) => members.find((member) => member.id === id)?.zone };
  const message = zoneRiskOf(after, zones);
  const known = crowdedZones(before, zones);
  return message === null ? null : { message, isNew: crowdedZones(after, zones).some((zone) => !known.includes(zone)) };
}
