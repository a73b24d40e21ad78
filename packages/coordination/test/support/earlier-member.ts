import { KvStateMachine } from '@raft/kv';
import { KvCluster } from '../../../../tooling/vitest/kv-cluster.ts';
import { until } from '../../../../tooling/vitest/virtual-clock.ts';

const earlierMachine = () => Object.assign(new KvStateMachine(), { version: 2 });

/** A cluster that stays at application version 2, because its last member supports no later one. */
export async function atVersion2(ids = ['a']) {
  const cluster = new KvCluster(ids);
  await Promise.all(ids.map((id) => cluster.start(id, id === ids.at(-1) ? earlierMachine() : undefined)));
  await until(() => cluster.nodes.get('a').clusterInfo().applicationVersion === 2);
  return cluster;
}
