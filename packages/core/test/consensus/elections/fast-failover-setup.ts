import { Cluster } from '../harness/cluster.js';

/** A cluster whose leader `a` has no lease. */
export function led(ids, shape = {}) {
  const cluster = new Cluster({ voters: [...ids], ...shape });
  for (const node of cluster.up) node.replica.wantLease(false);
  cluster.elect('a');
  cluster.advance(1_500);
  return cluster;
}

export const hint = (cluster, id, about = 'a') =>
  cluster.node(id).give((replica, time) => replica.peerDown(about, time));

/** Kills the leader just after a write. `lateMs` delays the hint of every follower but `b`. */
export function failover(cluster, lateMs = 0) {
  const { term } = cluster.leader;
  cluster.leader.propose('last');
  cluster.node('a').crash();
  cluster.advance(5);
  const killedAt = cluster.now;
  hint(cluster, 'b');
  cluster.advance(lateMs);
  for (const { id } of cluster.up) hint(cluster, id);
  cluster.advanceUntil(() => cluster.leader !== undefined, 10_000);
  const ms = cluster.now - killedAt;
  cluster.advance(3_000);
  return { ms, leader: cluster.leader.id, elections: cluster.leader.term - term };
}
