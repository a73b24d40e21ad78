import { NoLeaderError, NoQuorumError, NotLeaderError } from '@raft/base';
import { quorumLack } from '../loop/failure-detector.js';
import type { RaftNode } from '../raft-node.js';

/** The part of a node that the checker uses. */
type CheckedNode = Pick<RaftNode, 'nodeId' | 'isLeader' | 'leader' | 'clusterInfo' | 'configuration'>;

/**
 * Guards for work that needs a leader or a quorum; the middleware is built on them. They reflect this node's current
 * view, and leadership can end right after. For work that must never run twice, use `onLeadership` with its fencing
 * token, or `apply`.
 */
export class LeadershipChecker {
  constructor(private readonly node: CheckedNode) {}

  isLeader(): boolean {
    return this.node.isLeader;
  }

  /** The id of the leader, if known. */
  leader(): string | null {
    return this.node.leader;
  }

  /**
   * Unless this node is the leader, throws a `NotLeaderError` with the leader's id and address, or a `NoLeaderError`.
   */
  requireLeader(): void {
    const { nodeId, isLeader, leader: leaderId } = this.node;
    if (isLeader) return;
    if (leaderId === null) throw new NoLeaderError();
    const member = this.node.clusterInfo().nodes.find(({ id }) => id === leaderId);
    const leaderAddress = member === undefined ? null : `${member.address}:${member.port}`;
    throw new NotLeaderError({ nodeId, leaderId, leaderAddress });
  }

  /** Throws a `NoQuorumError` unless `clusterInfo().hasQuorum`. Only the leader can name the missing voters. */
  requireQuorum(): void {
    const { hasQuorum, nodes, quorumSize, activeNodes } = this.node.clusterInfo();
    if (hasQuorum) return;
    const unknown = { required: quorumSize, available: null, missing: null };
    if (activeNodes === null) throw new NoQuorumError(unknown);
    const active = new Set(nodes.filter(({ status }) => status === 'active').map(({ id }) => id));
    throw new NoQuorumError(quorumLack(this.node.configuration().configuration, (id) => active.has(id)) ?? unknown);
  }
}
