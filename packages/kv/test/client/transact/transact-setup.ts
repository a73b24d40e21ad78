import { KvCluster } from '../../../../../tooling/vitest/kv-cluster.ts';

export const alone = () => KvCluster.start(['a']);
export const valueAt = async (kv, key) => (await kv.get(key))?.value;
export const fill = (kv, keys) => kv.setMany(keys.map((key) => ({ key, value: 0 })));
export const entriesOf = (cluster) => cluster.nodes.get(cluster.leader).stats().lastLogIndex;

export const numbered = (length) => Array.from({ length }, (_, i) => `p/${1_000 + i}`);

export async function keysIn(entries) {
  const keys = [];
  for await (const { key } of entries) keys.push(key);
  return keys;
}
