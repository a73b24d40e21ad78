import { Readable } from 'node:stream';
import { MemoryNetwork, memoryStorage, memoryTransport, RaftNode } from '@raft/core';
import { KvClient, KvStateMachine } from '@raft/kv';
import { Etcd3 } from 'etcd3';
import { etcdServer } from '../src/index.ts';

/** Nodes over a memory network in real time, each with a server on a free port and a client of it. */
export async function startCluster(count: number, serverOptions = {}, nodeOptions = {}, backup = undefined) {
  const network = new MemoryNetwork();
  const peers = Array.from({ length: count }, (_, i) => ({ id: `n${i}`, address: 'memory', port: i + 1 }));
  const members = await Promise.all(
    peers.map(async ({ id, port }) => {
      const transport = memoryTransport({ network, port });
      const parts = { stateMachine: new KvStateMachine(), storage: memoryStorage(), transport };
      if (backup) await RaftNode.restore(Readable.from(backup), parts.storage, { nodeId: id, address: 'memory', port });
      const timing = { heartbeatIntervalMs: 50, electionTimeoutMinMs: 400, electionTimeoutMaxMs: 800 };
      const node = new RaftNode({ nodeId: id, peers, ...parts, ...timing, ...nodeOptions });
      const server = etcdServer(node, { port: 0, ...serverOptions });
      await server.start();
      await node.start();
      const { url } = server;
      return {
        node,
        server,
        url,
        machine: parts.stateMachine,
        kv: new KvClient(node),
        client: new Etcd3({ hosts: url }),
      };
    }),
  );
  const stop = async () => {
    for (const { client } of members) client.close();
    await Promise.all(members.flatMap(({ server, node }) => [server.stop(), node.stop({ graceful: false })]));
  };
  return { members, network, stop, [Symbol.asyncDispose]: stop };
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
