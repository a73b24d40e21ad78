/** The rules for a member that has started its cluster alone. See docs/internals/architecture.md#bootstrap. */
import { RaftError } from '@raft/base';
import type { Replica } from '../../consensus/replica.js';
import type { MembershipTarget } from '../../consensus/rules/membership.js';
import { memberOf } from '../../log/configuration.js';
import { sourceOf } from '../../log/origin.js';
import type { NodeContext } from '../context/context.js';
import type { ContextWith } from '../shared/shared-parts.js';
import type { Autopilot } from './autopilot.js';

/** Whether this node has bootstrapped its cluster alone, and no other has ever been a member. */
export function isLoneFounder({ configuration, id, log, options }: Replica): boolean {
  const { members, removed = [], origin } = configuration;
  // A node that has replaced the first member replays that member's configurations, so the id is not enough.
  const isOnly = members.length === 1 && members[0]!.id === id && members[0]!.incarnation === options.incarnation;
  // A damaged log may have lost the later configurations.
  return isOnly && removed.length === 0 && sourceOf(origin) === null && log.isWhole;
}

/** Whether this node, if it lost its disk while the other members are down, would take that for its first start. */
export function risksSecondCluster({ options, transport }: Pick<NodeContext, 'options' | 'transport'>): boolean {
  const { peers, join, discovery } = options;
  return peers.length === 1 && join.length === 0 && discovery === undefined && transport.isInProcess !== true;
}

export function secondClusterRisk(id: string): { readonly message: string; readonly nextStep: string } {
  return {
    message: `${id} lists only itself in peers and has no join, so after a lost disk it could start a second cluster`,
    nextStep: `before the cluster grows, restart ${id} with its data, and with the addresses of all members in join, its own included (CHANGELOG.md, 0.15.0, step 19)`,
  };
}

interface GrowthParts extends ContextWith<'peers'> {
  readonly autopilot: Pick<Autopilot, 'isExpedited'>;
}

/**
 * Throws if the change adds a member while this node, or another that is reachable, has such settings. A node that was
 * restored from this cluster's backup only returns.
 */
export function checkMayGrow(parts: GrowthParts, { members }: MembershipTarget): void {
  const { replica, peers, autopilot } = parts;
  if (members.every(({ id }) => memberOf(replica.configuration, id) !== undefined || autopilot.isExpedited(id))) return;
  const says = (id: string): boolean => {
    const { outage, introduction } = peers.linkOf(id);
    return outage === null && introduction?.risksSecondCluster === true;
  };
  const id = risksSecondCluster(parts) ? replica.id : replica.others().find(says);
  if (id === undefined) return;
  const { message, nextStep } = secondClusterRisk(id);
  throw new RaftError('RAFT_INVALID_PEER', `${message}. No member was added: ${nextStep}`, { details: { nodeId: id } });
}
