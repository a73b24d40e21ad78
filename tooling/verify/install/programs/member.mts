// Run with an id and the peers: a member that keeps counting, and prints each count with its role.
import { setTimeout as sleep } from 'node:timers/promises';
import { counter } from '@raft/coordination';
import { joinCluster } from '@raft/node';

const [id = '', peers = ''] = process.argv.slice(2);
const cluster = await joinCluster({ id, peers, dir: `members/${id}` });
for (;;) {
  const count = await counter(cluster.kv, 'writes').add();
  process.stdout.write(`counted ${count} as ${cluster.isLeader ? 'leader' : 'follower'}\n`);
  await sleep(100);
}
