import type { ClusterInfo, ClusterWarning, Member, NodeInfo, QuorumStatus, Role } from '@raft/base';
import { plainCopy } from '@raft/base/internal';
import type { Replica } from '../../consensus/replica.js';
import type { Progress } from '../../consensus/state/progress.js';
import { majority } from '../../consensus/state/quorum.js';
import { FeatureLevel } from '../../log/feature-level.js';
import type { NodeContext } from '../context/context.js';
import type { Capabilities } from '../limits/capabilities.js';
import type { MemberCodes } from '../limits/member-codes.js';
import type { AppliedIndex } from '../loop/applied-index.js';
import type { Driver } from '../loop/driver.js';
import { hasQuorum, silenceOf, statusOf } from '../loop/failure-detector.js';
import { waitsForVacancy } from '../membership/changes.js';
import type { Peers } from '../peers/peers.js';
import { machinesOf } from './machine-versions.js';
import type { NodeMonitor } from './monitor.js';

export interface Described extends NodeContext {
  readonly applied: Pick<AppliedIndex, 'current'>;
  readonly driver: Pick<Driver, 'time'>;
  readonly nodeMonitor: NodeMonitor;
  readonly peers: Pick<Peers, 'linkOf'>;
  readonly capabilities: Capabilities;
  readonly memberCodes: Pick<MemberCodes, 'versionOf'>;
  readonly runner: { readonly version: number };
  readonly bootstrapper: { readonly agreement: { readonly warnings: readonly ClusterWarning[] } };
}

/** The members and their status, as this node sees them. */
export function clusterInfo(id: string, runtime: Described | null): ClusterInfo {
  const replica = runtime?.replica;
  const configuration = replica?.configuration;
  const voters = configuration?.voters.length ?? 0;
  const quorumSize = voters === 0 ? 0 : majority(voters);
  const now = runtime?.driver.time().now ?? 0;
  const nodes = configuration?.members.map((member) => nodeInfo(member, runtime!, now)) ?? [];
  const active = nodes.filter(({ status }) => status === 'active');
  const warnings = runtime?.bootstrapper.agreement.warnings ?? [];
  const leads = (replica?.leadership ?? null) !== null;
  const restoredIndex = replica?.restoredIndex ?? 0;
  return {
    id,
    leader: replica?.leader ?? null,
    term: replica?.term ?? 0,
    ...(runtime === null ? { nodes } : withMachines(nodes, runtime)),
    totalNodes: nodes.length,
    activeNodes: leads ? active.length : null,
    healthyNodes: leads ? active.filter((node) => configuration!.voters.includes(node.id)).length : null,
    clusterSize: voters,
    hasQuorum: replica !== undefined && hasQuorum(replica, now),
    quorumSize,
    failureTolerance: voters - quorumSize,
    commitIndex: replica?.commit ?? 0,
    lastApplied: runtime?.applied.current ?? 0,
    configurationIndex: replica?.log.configurationIndex ?? 0,
    featureLevel: runtime?.capabilities.level ?? FeatureLevel.initial,
    applicationVersion: runtime?.runner.version ?? 1,
    ...(restoredIndex > 0 && { restoredIndex }),
    ...(warnings.length > 0 && { warnings: plainCopy(warnings) }),
    inJointConfiguration: (configuration?.oldVoters ?? null) !== null,
  };
}

/**
 * Adds the versions of the application's state machines. A cluster that runs only the key-value map gets no further
 * fields.
 */
function withMachines(
  members: readonly NodeInfo[],
  { nodeMonitor, runner, memberCodes }: Described,
): Pick<ClusterInfo, 'nodes' | 'machines'> {
  const versions = members.map(({ id }) => nodeMonitor.machinesOf(id));
  const known = nodeMonitor.machinesAt(runner.version);
  if ([known.own, ...versions].every((one) => Object.keys(one ?? {}).length === 0)) return { nodes: members };
  const nodes = members.map((member, i) => ({ ...member, machines: plainCopy(versions[i] ?? null) }));
  return { nodes, machines: machinesOf(nodes, known, memberCodes) };
}

function nodeInfo(
  member: Member,
  { replica, nodeMonitor, peers, capabilities, options }: Described,
  now: number,
): NodeInfo {
  const { id } = member;
  const isSelf = id === replica.id;
  const { version, adminUrl, appUrl } = isSelf
    ? nodeMonitor.introduction()
    : (peers.linkOf(id).introduction ?? unknownPeer);
  const zone = nodeMonitor.memberFacts.zoneOf(id);
  const progress = replica.leadership?.progress.get(id);
  const matchIndex = isSelf ? replica.writes.durableIndex : (progress?.match ?? null);
  const status = statusOf(replica, id, now);
  // A new leader starts every match index at 0, so it says nothing about the lag of a member that has not responded
  // since.
  const isUnmeasured = !isSelf && matchIndex === 0 && (status !== 'active' || peers.linkOf(id).outage !== null);
  const reached = progress === undefined || isSelf ? matchIndex : reachedBy(progress, replica.log.lastIndex);
  const known = replica.leadership !== null && !isUnmeasured ? reached : null;
  return {
    ...member,
    ...(member.metadata && { metadata: plainCopy(member.metadata) }),
    role: roleOf(member, replica),
    suffrage: replica.isVoter(id) ? 'voter' : 'learner',
    ...(waitsForVacancy(id, replica.configuration, options) && { waitsForVacancy: true }),
    status,
    matchIndex,
    lag: known === null ? null : Math.max(0, replica.log.lastIndex - known),
    lagMs: known === null ? null : nodeMonitor.logTimes.since(known, now),
    lastContactMs: silenceOf(replica, id, now),
    version,
    featureLevel: capabilities.levelOf(id),
    applicationVersion: nodeMonitor.applicationVersionOf(id),
    adminUrl,
    appUrl: appUrl ?? null,
    ...(zone !== undefined && { zone }),
  };
}

/**
 * The index from which a member's lag is measured. Normally that is `match`, but `match` is 0 until the member first
 * acknowledges an append, whatever its log has. Until then, use the position being probed as an estimate, and count at
 * least the last entry as missing.
 */
function reachedBy({ state, match, next }: Progress, lastIndex: number): number {
  return match === 0 && state === 'probe' ? Math.max(0, Math.min(next, lastIndex) - 1) : match;
}

/**
 * The quorum as this node sees it. Only the leader has contact with all members, so other nodes report `reached`, the
 * number of voters that they can reach. An active leader proves a majority, even before this node has reached it again.
 */
export function quorumStatus(info: ClusterInfo, reached: number): QuorumStatus {
  const { totalNodes, healthyNodes, quorumSize: required } = info;
  const proven = info.hasQuorum ? required : 0;
  return { totalNodes, healthyNodes: healthyNodes ?? Math.max(reached, proven), required };
}

const unknownPeer = { version: null, adminUrl: null, appUrl: null };

function roleOf({ id }: Member, replica: Replica): Role {
  if (id === replica.id) return replica.publicRole;
  if (id === replica.leader) return 'leader';
  return replica.isVoter(id) ? 'follower' : 'learner';
}
