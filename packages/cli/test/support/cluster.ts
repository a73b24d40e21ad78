import { adminServer } from '@raft/admin-http';
import { RaftNode } from '@raft/core';
import { KvStateMachine } from '@raft/kv';
import { freePorts } from '../../../../tooling/processes/ports.mjs';
import { TestCluster } from '../../../../tooling/vitest/test-cluster.ts';

export const freePort = async (): Promise<number> => (await freePorts(1))[0];

export type Cluster = Awaited<ReturnType<typeof startCluster>>;

/** Nodes with a replicated map by default, each of which knows its own URL. */
export function startCluster(
  ids: readonly string[],
  options = {},
  machineOf = () => ({ stateMachine: new KvStateMachine() }),
) {
  return new TestCluster(async (place) => {
    const port = await freePort();
    const adminUrl = `http://127.0.0.1:${port}/consensus`;
    const node = new RaftNode({ ...place, adminUrl, ...machineOf() });
    const server = adminServer(node, { ...options, port });
    await server.start();
    return { node, server, close: () => server.stop({ timeoutMs: 100 }) };
  }).start(ids);
}
