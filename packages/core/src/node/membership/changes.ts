import { type Configuration, type Member, type NewMember, RaftError } from '@raft/base';
import { shown } from '@raft/base/internal';
import type { MembershipTarget } from '../../consensus/rules/membership.js';
import type { Leadership } from '../../consensus/state/leader-state.js';
import { memberOf } from '../../log/configuration.js';
import { checkDialable, checkMember } from '../../log/member-checks.js';

/** A configuration change: returns the target membership, or null if nothing needs to change. */
export type Plan = (configuration: Configuration) => MembershipTarget | null;

/** The learners that are waiting for their promotion, unlike those that were added to stay learners. */
export function newcomersOf({ members, learners }: Configuration): string[] {
  return members.filter(({ id, promote }) => promote === true && learners.includes(id)).map(({ id }) => id);
}

/** Whether `voters` voters leave no room for another under the limit `maxVoters`. */
export function isAtLimit(voters: number, { maxVoters }: { readonly maxVoters: number }): boolean {
  return maxVoters > 0 && voters >= maxVoters;
}

/** Whether the member is a learner that only the limit of voters keeps from being promoted. */
export function waitsForVacancy(id: string, current: Configuration, options: { readonly maxVoters: number }): boolean {
  return isAtLimit(current.voters.length, options) && newcomersOf(current).includes(id);
}

/** A new member starts as a learner, so that commits never wait for an empty node (thesis 4.2.1). */
export function planAdd(added: NewMember): Plan {
  checkMember(added);
  return (configuration) => {
    const existing = memberOf(configuration, added.id);
    if (existing !== undefined) {
      if (existing.address === added.address && existing.port === added.port) {
        return wanted(configuration, existing, added);
      }
      const where = `${existing.address}:${existing.port}`;
      const message = `node '${added.id}' is a member at ${where} already; to change its address, use updateNode('${added.id}')`;
      throw new RaftError('RAFT_PEER_EXISTS', message);
    }
    checkDialable(added.id, added.address);
    return withLearner(configuration, newMember(added));
  };
}

export function planRemove(ids: readonly string[]): Plan {
  return (configuration) => {
    const { members, voters, learners } = configuration;
    if (!members.some(({ id }) => ids.includes(id))) return null;
    const stays = (id: string): boolean => !ids.includes(id);
    return {
      members: members.filter(({ id }) => stays(id)),
      voters: voters.filter(stays),
      learners: learners.filter(stays),
    };
  };
}

/**
 * Plans the promotion of learners to voters. It records the incarnation (storage identity) that has caught up, so that
 * a node with the same id and other storage cannot vote in its place.
 */
export function planPromote(ids: readonly string[], leadership: Pick<Leadership, 'incarnationOf'> | null): Plan {
  return (configuration) => {
    for (const id of ids) requireMember(configuration, id);
    const { members, voters, learners } = configuration;
    const added = ids.filter((id) => !voters.includes(id));
    if (added.length === 0) return null;
    return {
      members: members.map((member) => (added.includes(member.id) ? promoted(member, leadership) : member)),
      voters: [...voters, ...added],
      learners: learners.filter((id) => !ids.includes(id)),
    };
  };
}

/** Promotes some learners and removes other members in one change. */
export function planSwap(
  promote: readonly string[],
  remove: readonly string[],
  leadership: Pick<Leadership, 'incarnationOf'> | null,
): Plan {
  return (configuration) => {
    const grown = planPromote(promote, leadership)(configuration);
    return planRemove(remove)({ ...configuration, ...grown }) ?? grown;
  };
}

/** Gives the vote of `from` to the learner `to` in one change. `from` then waits for a vacancy itself. */
export function planMoveVote(from: string, to: string, leadership: Pick<Leadership, 'incarnationOf'> | null): Plan {
  return (configuration) => {
    const grown = { ...configuration, ...planPromote([to], leadership)(configuration) };
    return markedAs({ ...grown, ...planDemote(from)(grown) }, from, { promote: true });
  };
}

/** The member continues with a new incarnation, as a learner. A former voter is promoted once it has caught up. */
export function planReadmit(id: string, incarnation: string): Plan {
  return (configuration) => {
    const { incarnation: former } = requireMember(configuration, id);
    if (former === incarnation) return null;
    const { members, voters, learners } = configuration;
    const promote = voters.includes(id) ? { promote: true } : {};
    return {
      members: members.map((member) => (member.id === id ? { ...member, incarnation, ...promote } : member)),
      voters: voters.filter((voter) => voter !== id),
      learners: [...new Set([...learners, id])],
    };
  };
}

/** The member restarts with empty storage, as a learner of any incarnation. A former voter is promoted again. */
export function planReset(id: string, place: Partial<Pick<NewMember, 'address' | 'port'>>): Plan {
  return (configuration) => {
    const before = requireMember(configuration, id);
    const { address = before.address, port = before.port } = place;
    checkMember({ id, address, port });
    if (address !== before.address) checkDialable(id, address);
    const target = planReadmit(id, '')(configuration) ?? configuration;
    const isSame = target === configuration && address === before.address && port === before.port;
    if (isSame) return null;
    const { members, voters, learners } = target;
    return {
      members: members.map((member) => (member.id === id ? { ...member, address, port } : member)),
      voters,
      learners,
    };
  };
}

export function planDemote(id: string): Plan {
  return (configuration) => {
    const { promote } = requireMember(configuration, id);
    const { members, voters, learners } = configuration;
    if (learners.includes(id)) return promote === true ? markedAs(configuration, id, { promote: false }) : null;
    return { members, voters: voters.filter((voter) => voter !== id), learners: [...learners, id] };
  };
}

export function planUpdate(id: string, address: string, givenPort: number | undefined): Plan {
  return (configuration) => {
    const { address: oldAddress, port: oldPort } = requireMember(configuration, id);
    const port = givenPort ?? oldPort;
    checkMember({ id, address, port });
    if (oldAddress === address && oldPort === port) return null;
    checkDialable(id, address);
    const { members, voters, learners } = configuration;
    return {
      members: members.map((member) => (member.id === id ? { ...member, address, port } : member)),
      voters,
      learners,
    };
  };
}

/** Adding an existing learner again only updates whether it is promoted once it has caught up. */
function wanted(
  configuration: Configuration,
  existing: Member,
  { learner = false }: NewMember,
): MembershipTarget | null {
  const isPromised = existing.promote === true;
  if (configuration.voters.includes(existing.id) || isPromised === !learner) return null;
  return markedAs(configuration, existing.id, { promote: !learner });
}

function markedAs(
  { members, voters, learners }: Configuration,
  id: string,
  { promote }: { readonly promote: boolean },
): MembershipTarget {
  const marked = members.map((member) => {
    const { promote: _, ...rest } = member;
    if (member.id !== id) return member;
    return promote ? { ...rest, promote } : rest;
  });
  return { members: marked, voters, learners };
}

function withLearner({ members, voters, learners }: Configuration, added: Member): MembershipTarget {
  return { members: [...members, added], voters, learners: [...learners, added.id] };
}

function newMember({ id, address, port, learner = false, metadata }: NewMember): Member {
  const member = { id, address, port, incarnation: '', ...(learner ? {} : { promote: true }) };
  return metadata === undefined ? member : { ...member, metadata };
}

function promoted({ promote: _, ...member }: Member, leadership: Pick<Leadership, 'incarnationOf'> | null): Member {
  return { ...member, incarnation: leadership?.incarnationOf(member.id) ?? member.incarnation };
}

function requireMember(configuration: Configuration, id: string): Member {
  const member = memberOf(configuration, id);
  if (member !== undefined) return member;
  const known = configuration.members.map((candidate) => candidate.id).join(', ');
  throw new RaftError('RAFT_NODE_NOT_FOUND', `node '${shown(id)}' is not a member; the members are ${known}`);
}
