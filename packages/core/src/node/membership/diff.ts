import type { Configuration, Member, MembershipAction } from '@raft/base';
import { memberOf } from '../../log/configuration.js';

export interface MembershipChange {
  readonly action: MembershipAction;
  readonly member: Member;
}

/** The per-member differences between two configurations, neither of them joint. */
export function membershipChanges(before: Configuration, after: Configuration): readonly MembershipChange[] {
  const changes: MembershipChange[] = [];
  for (const member of before.members) {
    if (memberOf(after, member.id) === undefined) changes.push({ action: 'removed', member });
  }
  for (const member of after.members) {
    const action = actionOn(member, before, after);
    if (action !== null) changes.push({ action, member });
  }
  return changes;
}

function actionOn(member: Member, before: Configuration, after: Configuration): MembershipAction | null {
  const { id } = member;
  const previous = memberOf(before, id);
  if (previous === undefined) return 'added';
  if (before.voters.includes(id) !== after.voters.includes(id)) {
    return after.voters.includes(id) ? 'promoted' : 'demoted';
  }
  const isSame =
    previous.address === member.address &&
    previous.port === member.port &&
    JSON.stringify(previous.metadata) === JSON.stringify(member.metadata);
  return isSame ? null : 'updated';
}
