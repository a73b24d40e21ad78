import { RaftNode } from '@raft/core';
import { KvClient, KvStateMachine } from '@raft/kv';
import { Etcd3 } from 'etcd3';
import { TestCluster } from '../../../tooling/vitest/test-cluster.ts';
import { etcdServer } from '../src/index.ts';

const timing = { heartbeatIntervalMs: 50, electionTimeoutMinMs: 400, electionTimeoutMaxMs: 800 };

/** Nodes with the map, each with a server on a free port and a client of it. */
export function startCluster(count: number, serverOptions = {}, nodeOptions = {}, backup = undefined) {
  const ids = Array.from({ length: count }, (_, i) => `n${i}`);
  return new TestCluster(async (place) => {
    const machine = new KvStateMachine();
    const node = new RaftNode({ ...place, ...timing, stateMachine: machine, ...nodeOptions });
    const server = etcdServer(node, { port: 0, ...serverOptions });
    await server.start();
    const client = new Etcd3({ hosts: server.url });
    // The node stops at the same time, so that the server has no calls to wait for.
    const close = () => Promise.all([client.close(), server.stop(), node.stop({ graceful: false })]);
    return { node, server, url: server.url, machine, kv: new KvClient(node), client, close };
  }).launch(ids, backup);
}

/** A watch stream without the client's logic, and everything that it has received. */
export async function rawWatch(hosts: string) {
  // Its own, because etcd3 closes its channel when a stream is cancelled.
  const client = new Etcd3({ hosts });
  const stream = await client.watchClient.watch();
  const responses = [];
  stream.on('data', (response) => responses.push(response)).on('error', (error) => responses.push({ error }));
  const close = () => {
    stream.cancel();
    client.close();
  };
  return { stream, responses, close, [Symbol.dispose]: close };
}

export const bytes = (text: string): Buffer => Buffer.from(text, 'latin1');
