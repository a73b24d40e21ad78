import type { Config } from '@raft/config';
import { MemoryRegistry, memoryDiscovery } from '@raft/core';
import { expect } from 'vitest';
import { after, Cluster, until } from '../support/cluster.js';
import { handedOn, type Observations } from './observation.js';

type NodeKeys = Pick<
  Config,
  | 'node_id'
  | 'cluster_id'
  | 'bind_addr'
  | 'bind_port'
  | 'advertise_addr'
  | 'advertise_port'
  | 'app_url'
  | 'zone'
  | 'peers'
  | 'join'
  | 'bootstrap_expect'
>;

const peer = (id: string, port: number) => ({ id, address: 'memory', port });

export const node: Observations<NodeKeys> = {
  node_id: ['the node has that name', async () => expect((await Cluster.of(1)).nodes[0]?.nodeId).toBe('a')],
  app_url: [
    'the node advertises it',
    async () => {
      const cluster = await Cluster.of(1, { app_url: 'http://a.example:3000' });
      expect(cluster.nodes[0]?.clusterInfo().nodes[0]?.appUrl).toBe('http://a.example:3000');
    },
  ],
  zone: [
    'the node advertises it',
    async () => {
      const cluster = await Cluster.of(1, { zone: 'eu-west-1a' });
      expect(cluster.nodes[0]?.clusterInfo().nodes[0]?.zone).toBe('eu-west-1a');
    },
  ],
  cluster_id: [
    'a node of another cluster is no member',
    async () => {
      for (const cluster_id of ['default', 'other']) {
        const cluster = new Cluster({});
        const peers = [peer('a', 1), peer('b', 2)];
        await cluster.add({ node_id: 'a', bind_port: 1, peers });
        await cluster.add({ node_id: 'b', bind_port: 2, peers, cluster_id });
        await after(10_000);
        expect(cluster.nodes.some(({ isLeader }) => isLeader)).toBe(cluster_id === 'default');
      }
    },
  ],
  bind_addr: handedOn(
    { bind_addr: '127.0.0.1' },
    ['transport.host', '127.0.0.1'],
    ['transport-tcp/test/transport.test.ts', 'names host and port when another process listens there'],
  ),
  bind_port: handedOn(
    { bind_port: 7 },
    ['transport.port', 7],
    ['transport-tcp/test/transport.test.ts', 'names host and port when another process listens there'],
  ),
  advertise_addr: handedOn(
    { advertise_addr: 'node-1.example' },
    ['transport.advertiseAddress', 'node-1.example'],
    ['transport-tcp/test/transport.test.ts', 'is what was advertised'],
  ),
  advertise_port: handedOn(
    { advertise_port: 7 },
    ['transport.advertisePort', 7],
    ['transport-tcp/test/transport.test.ts', 'is what was advertised'],
  ),
  peers: [
    'they are the members of the first cluster',
    async () => {
      const leader = await (await Cluster.of(3)).leader();
      expect(leader.clusterInfo().nodes.map(({ id }) => id)).toEqual(['a', 'b', 'c']);
    },
  ],
  join: [
    'the node becomes a member of the cluster at that address',
    async () => {
      const cluster = await Cluster.of(1);
      const joined = await cluster.add({ node_id: 'b', bind_port: 2, advertise_addr: 'memory', join: ['memory:1'] });
      await until(() => joined.leader === 'a' && joined.clusterInfo().totalNodes === 2);
    },
  ],
  bootstrap_expect: [
    'the cluster is founded once so many nodes are registered',
    async () => {
      const registry = new MemoryRegistry();
      const cluster = new Cluster({ discovery: { type: 'dns' }, bootstrap_expect: 3 });
      const add = (node_id: string, bind_port: number) =>
        cluster.add({ node_id, bind_port }, { discovery: memoryDiscovery({ registry }) });
      await add('a', 1);
      await add('b', 2);
      await after(10_000);
      expect(cluster.nodes.some(({ leader }) => leader !== null)).toBe(false);
      await add('c', 3);
      await until(() => cluster.nodes.every(({ leader }) => leader !== null));
      expect(cluster.nodes[0]?.clusterInfo().totalNodes).toBe(3);
    },
  ],
};
