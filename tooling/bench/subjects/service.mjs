import { Cluster } from '../../processes/cluster.mjs';
import { Worker } from '../../processes/worker.mjs';
import { execArgv, memberOf } from '../lib/instruments.mjs';

/** @typedef {import('../lib/measure.mjs').Subject} Subject */

/**
 * Three members as `@raft/node` starts them, with the admin API and metrics, and a process of remote clients.
 * @param {string} folder
 * @param {{ servesEtcd?: boolean }} [settings] whether the clients use etcd's protocol instead of `@raft/client`
 * @returns {Promise<{ remote: Subject, local: Subject }>}
 */
export async function startMapService(folder, settings = {}) {
  const { servesEtcd } = settings;
  /** @type {Cluster<import('../service/member.mjs').MemberMethods>} */
  const cluster = await Cluster.start(new URL('../service/member.mjs', import.meta.url), {
    folder,
    settings,
    execArgv,
  });
  const program = new URL(servesEtcd ? '../etcd/clients.mjs' : '../service/clients.mjs', import.meta.url);
  /** @type {Worker<import('../service/clients.mjs').ClientMethods>} */
  const clients = new Worker('clients', program, { execArgv });
  const endpoints = cluster.places.map(({ adminPort, etcdPort }) => `127.0.0.1:${servesEtcd ? etcdPort : adminPort}`);
  await clients.call('start', endpoints);
  const leader = await cluster.leader();
  const ids = [leader, ...cluster.ids.filter((id) => id !== leader)];
  const common = {
    members: [...ids.map((id) => memberOf(id, cluster.member(id))), memberOf('clients', clients)],
    async stop() {
      await clients.kill();
      await cluster.stop();
    },
  };
  return {
    remote: {
      ...common,
      name: `through ${servesEtcd ? 'etcd3' : '@raft/client'}`,
      load: (load) => clients.call('load', load),
    },
    local: {
      ...common,
      name: "in the leader's process",
      load: async (load) => cluster.member(await cluster.leader()).call('load', load),
    },
  };
}
