import { addressOf, type TestCluster } from '../node/support/cluster.js';

export const three = ['a', 'b', 'c'];
export const compacting = { snapshotThreshold: 20, snapshotMinBytes: 0, trailingLogs: 5, trailingBytes: 1 };

export async function written(cluster: TestCluster, count: number): Promise<void> {
  for (let i = 0; i < count; i++) await (await cluster.leader()).apply({ add: 1 });
}

export function where(id: string): { readonly address: string; readonly port: number } {
  const { address, port } = addressOf(id);
  return { address, port };
}
