/** What the loss of a zone would do. The console bundles this file, so it uses nothing of Node. */

export interface Zones {
  /** The zone that the member last stated, also while it is unreachable. */
  zoneOf(id: string): string | undefined;
}

/** How many of `voters` are in the zone of `id`. Infinity if it has no zone, so that it is the last to get a vote. */
export function votesInZoneOf(id: string, voters: readonly string[], zones: Zones): number {
  const zone = zones.zoneOf(id);
  return zone === undefined ? Infinity : voters.filter((voter) => zones.zoneOf(voter) === zone).length;
}

/** The voters of the zones that have half of the votes or more. The loss of such a zone ends the quorum. */
export function crowdedVoters(voters: readonly string[], zones: Zones): string[] {
  return voters.filter((id) => zones.zoneOf(id) !== undefined && 2 * votesInZoneOf(id, voters, zones) >= voters.length);
}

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
 * The risk after a change of the voters. `isNew` says that it names a zone whose loss the cluster survives today. `newZone` is
 * the zone of a voter that is not among `members` yet.
 */
export function zoneRiskOfChange(
  members: readonly { readonly id: string; readonly zone?: string | undefined }[],
  before: readonly string[],
  after: readonly string[],
  newZone?: string,
): { readonly message: string; readonly isNew: boolean } | null {
  const zones: Zones = { zoneOf: (id) => (members.find((member) => member.id === id) ?? { zone: newZone }).zone };
  const message = zoneRiskOf(after, zones);
  const known = crowdedZones(before, zones);
  return message === null ? null : { message, isNew: crowdedZones(after, zones).some((zone) => !known.includes(zone)) };
}
