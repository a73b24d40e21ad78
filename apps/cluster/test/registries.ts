import { randomUUID } from 'node:crypto';
import type { MemberConfig } from '@raft/cli/launcher';
import type { Config, DiscoveryConfig } from '@raft/config';
import { serveRecords, startService } from '../../../tooling/services/index.mjs';
import { startKubernetes } from '../../../tooling/services/kubernetes.mjs';

/** How the members of a test find each other. */
export interface Registry {
  /** For the configuration file of a member. */
  of(id: string): Partial<Config>;
  /** Where nodes do not register themselves: these are there now. */
  show(members: readonly MemberConfig[]): Promise<void>;
  stop(): Promise<unknown>;
}

const expected = { peers: [], bootstrap_expect: 5 };
const nothingToDo = async (): Promise<void> => {};

export const registries: Readonly<Record<string, (members: readonly MemberConfig[]) => Promise<Registry>>> = {
  /** Those that are listed found the cluster; whoever comes later waits to be added. */
  static: async (members) => {
    const founders = members.slice(0, 5);
    const peers = founders.map(({ id, host, raftPort }) => ({ id, address: host, port: raftPort }));
    return {
      of: (id) => ({ peers: founders.some((founder) => founder.id === id) ? peers : [] }),
      show: nothingToDo,
      stop: nothingToDo,
    };
  },
  dns: async () => {
    const server = await startService('dns');
    const discovery: DiscoveryConfig = {
      type: 'dns',
      endpoints: [server.url],
      service_name: '_raft._tcp.raft.test',
    };
    const show = (members: readonly MemberConfig[]): Promise<void> => {
      const records = members.map(({ id, host, raftPort }) => [
        `_raft._tcp SRV 0 0 ${raftPort} ${id}`,
        `${id} A ${host}`,
      ]);
      return serveRecords(server, records.flat());
    };
    return { of: () => ({ ...expected, discovery }), show, stop: () => server.stop() };
  },
  consul: () => selfRegistering('consul'),
  etcd: () => selfRegistering('etcd'),
  kubernetes: async () => {
    const server = await startKubernetes();
    const discovery: DiscoveryConfig = { type: 'kubernetes', kubeconfig: server.kubeconfig, service_name: 'raft' };
    return {
      of: () => ({ ...expected, discovery }),
      show: async (members) => {
        const pods = members.map(({ id, host }) => ({ name: id, ip: host }));
        await server.serve('raft', pods, { port: members[0]!.raftPort, addressType: 'FQDN' });
      },
      stop: () => server.stop(),
    };
  },
};

async function selfRegistering(type: 'consul' | 'etcd'): Promise<Registry> {
  const server = await startService(type);
  const discovery: DiscoveryConfig = { type, endpoints: [server.url], service_name: randomUUID(), ttl: '15s' };
  return { of: () => ({ ...expected, discovery }), show: nothingToDo, stop: () => server.stop() };
}
