import type { AddNodeOptions, MembershipOptions, MembershipResult, NodeInfo } from '@raft/base';
import { RaftError } from '@raft/base';
import type { RaftNode } from '../raft-node.js';

/** The part of a node that the manager uses. */
type ManagedNode = Pick<RaftNode, 'clusterInfo' | 'addNode' | 'removeNode' | 'updateNode'>;

/**
 * A narrow view of a node for code that only manages members. The members are those of the active configuration, as
 * this node sees them. Changes may be requested on any node.
 */
export class ClusterManager {
  constructor(private readonly cluster: ManagedNode) {}

  nodes(): readonly NodeInfo[] {
    return this.cluster.clusterInfo().nodes;
  }

  /** Throws `RAFT_NODE_NOT_FOUND` when `id` is not a member. */
  node(id: string): NodeInfo {
    const nodes = this.nodes();
    const found = nodes.find((node) => node.id === id);
    if (found !== undefined) return found;
    const known =
      nodes.length === 0 ? 'there are no members yet' : `the members are ${nodes.map((node) => node.id).join(', ')}`;
    throw new RaftError('RAFT_NODE_NOT_FOUND', `node '${id}' is not a member: ${known}`);
  }

  /** The leader, if known. */
  leader(): NodeInfo | null {
    const { leader, nodes } = this.cluster.clusterInfo();
    return nodes.find(({ id }) => id === leader) ?? null;
  }

  /** The number of voters. */
  clusterSize(): number {
    return this.cluster.clusterInfo().clusterSize;
  }

  /** The number of voters that are `active`; only the leader knows, null elsewhere. */
  healthyNodes(): number | null {
    return this.cluster.clusterInfo().healthyNodes;
  }

  /** Whether this node belongs to a working quorum, see `ClusterInfo.hasQuorum`. */
  hasQuorum(): boolean {
    return this.cluster.clusterInfo().hasQuorum;
  }

  /** Adds a member, which votes once it has caught up unless `learner` is true or `maxVoters` is reached. See `RaftNode.addNode`. */
  addNode(id: string, address: string, port: number, options?: AddNodeOptions): Promise<MembershipResult> {
    return this.cluster.addNode(id, address, port, options);
  }

  /** Removes a member. See `RaftNode.removeNode`. */
  removeNode(id: string, options?: MembershipOptions): Promise<MembershipResult> {
    return this.cluster.removeNode(id, options);
  }

  /** Changes a member's address. See `RaftNode.updateNode`. */
  updateNode(id: string, address: string, port?: number, options?: MembershipOptions): Promise<MembershipResult> {
    return this.cluster.updateNode(id, address, port, options);
  }
}
