import { join } from 'node:path';
import { freePorts } from '../../services/ports.mjs';
import { WorkerProcess } from '../lib/worker-process.mjs';

/** @typedef {import('../lib/measure.mjs').Subject} Subject */

/**
 * Three members as `@raft/node` starts them, with the admin API and metrics, and a process of remote clients.
 * @param {string} folder
 * @param {{ throughEtcd3?: boolean }} [options] whether the clients use etcd's protocol instead of `@raft/client`
 */
export async function startMapService(folder, { throughEtcd3 = false } = {}) {
  const ports = await freePorts(9);
  const peers = ports.slice(0, 3).map((port, i) => `n${i}=127.0.0.1:${port}`);
  const adminPorts = ports.slice(3, 6);
  const etcdPorts = throughEtcd3 ? ports.slice(6) : [];
  const members = await Promise.all(
    adminPorts.map(async (adminPort, i) => {
      /** @type {WorkerProcess<import('../service/member.mjs').MemberMethods>} */
      const member = new WorkerProcess(`n${i}`, new URL('../service/member.mjs', import.meta.url), {
        execArgv: ['--expose-gc'],
      });
      await member.call('start', { id: `n${i}`, peers, dir: join(folder, `n${i}`), adminPort, etcdPort: etcdPorts[i] });
      return member;
    }),
  );
  const program = throughEtcd3 ? '../etcd/clients.mjs' : '../service/clients.mjs';
  /** @type {WorkerProcess<import('../service/clients.mjs').ClientMethods>} */
  const clients = new WorkerProcess('clients', new URL(program, import.meta.url));
  await clients.call(
    'start',
    (throughEtcd3 ? etcdPorts : adminPorts).map((port) => `127.0.0.1:${port}`),
  );
  const leader = async () => {
    for (const member of members) if (await member.call('isLeader')) return member;
    throw new Error('the cluster has no leader');
  };
  const first = await leader();
  const processes = [first, ...members.filter((member) => member !== first), clients];
  const common = {
    members: processes.map((worker) => ({ name: worker.name, worker, usage: () => worker.call('usage') })),
    async stop() {
      await Promise.all(processes.map((worker) => worker.kill()));
    },
  };
  return {
    leader,
    /** @type {Subject} */
    remote: {
      ...common,
      name: `through ${throughEtcd3 ? 'etcd3' : '@raft/client'}`,
      load: (load) => clients.call('load', load),
    },
    /** @type {Subject} */
    local: { ...common, name: "in the leader's process", load: async (load) => (await leader()).call('load', load) },
  };
}
