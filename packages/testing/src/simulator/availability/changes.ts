import type { PeerAddress, RaftNode } from '@raft/core';

/** The cluster at the start of a change. */
export interface Situation {
  /** The node that receives the request: a voter that is not the leader. */
  readonly node: RaftNode;
  readonly leader: string;
  /** The other voters that do not lead; at least one. */
  readonly others: readonly [string, ...string[]];
  /** Starts a machine that was never a member. */
  newcomer(): PeerAddress;
}

function add({ node, newcomer }: Situation): Promise<unknown> {
  const { id, address, port } = newcomer();
  return node.addNode(id, address, port);
}

function replace({ node, newcomer }: Situation, remove: readonly string[]): Promise<unknown> {
  return node.replaceNodes({ add: remove.map(newcomer), remove });
}

/** Each change keeps the number of voters, so they can run in any order. */
export const changes: Readonly<Record<string, (situation: Situation) => Promise<unknown>>> = {
  'transfer leadership': ({ node, others }) => node.transferLeadership(others[0]),
  'transfer leadership to anybody': ({ node }) => node.transferLeadership(),
  'add a member, remove a follower': (now) => add(now).then(() => now.node.removeNode(now.others[0])),
  'remove the leader, add a member': (now) => now.node.removeNode(now.leader).then(() => add(now)),
  'demote and promote a follower': ({ node, others: [id] }) => node.demoteNode(id).then(() => node.promoteNode(id)),
  'demote and promote the leader': ({ node, leader }) => node.demoteNode(leader).then(() => node.promoteNode(leader)),
  'replace a follower': (now) => replace(now, [now.others[0]]),
  'replace the leader': (now) => replace(now, [now.leader]),
  'replace all but one': (now) => replace(now, [now.leader, ...now.others]),
};

/** The number of new machines that all changes together need, for this many voters. */
export const newcomersFor = (voters: number): number => 4 + (voters - 1);
