import { Cluster } from '../../processes/cluster.mjs';
import { Worker } from '../../processes/worker.mjs';
import { memberOf } from '../lib/instruments.mjs';
import { startEtcdClients } from './etcd-clients.mjs';

/**
 * @typedef {import('../lib/measure.mjs').Subject} Subject
 * @typedef {'joinCluster' | 'joinCluster with a history' | 'joinCluster without a thread'} Start
 *
 * @typedef {object} ServicePlan
 * @property {Start} start
 * @property {'own' | 'follower' | '@raft/client' | import('./etcd-clients.mjs').EtcdClient} clients
 *   `own` are in the leader's process, and `follower` in a follower's
 * @property {string} root the checkout whose build is measured
 * @property {string} suffix of the subject's name
 */

/**
 * A plan for each start and checkout, with the builds of one start as neighbours.
 * @param {import('../run.mjs').Context} context
 * @param {Start[]} starts
 * @param {ServicePlan['clients']} clients
 * @returns {ServicePlan[]}
 */
export function servicePlans({ checkouts }, starts, clients) {
  return starts.flatMap((start) => checkouts.map((checkout) => ({ ...checkout, start, clients })));
}

/** For each of the `servicePlans`, a function that starts it. @param {Parameters<typeof servicePlans>} selection */
export function serviceStarts(...selection) {
  return servicePlans(...selection).map((plan) => (/** @type {string} */ folder) => startService(folder, plan));
}

/**
 * Members as `@raft/node` starts them, with the admin API and metrics, and their clients.
 * @param {string} folder
 * @param {ServicePlan} plan
 * @param {number} [size]
 * @returns {Promise<Subject>}
 */
export async function startService(folder, { start, clients: kind, root, suffix }, size = 3) {
  const isInMember = kind === 'own' || kind === 'follower';
  const settings = { start, root, servesEtcd: !isInMember && kind !== '@raft/client' };
  /** @type {Cluster<import('../service/member.mjs').MemberMethods>} */
  const cluster = await Cluster.start(new URL('../service/member.mjs', import.meta.url), { folder, settings, size });
  const leader = await cluster.leader();
  const ids = [leader, ...cluster.ids.filter((id) => id !== leader)];
  const members = ids.map((id, i) => memberOf(i === 0 ? 'leader' : `follower ${i}`, cluster.member(id)));
  if (isInMember) {
    const caller = cluster.member(/** @type {string} */ (ids[kind === 'own' ? 0 : 1]));
    const name = `${start}${kind === 'own' ? '' : ' on a follower'}${suffix}`;
    const stop = () => cluster.stop();
    return { name, members, load: (load) => caller.call('load', load), stop };
  }
  const clients = await (kind === '@raft/client'
    ? startRemoteClients(root, cluster.places)
    : startEtcdClients(kind, `http://127.0.0.1:${cluster.places.find(({ id }) => id === leader)?.etcdPort}`));
  return {
    name: `${start} through ${kind}${suffix}`,
    members: [...members, clients.member],
    load: clients.load,
    async stop() {
      await clients.stop();
      await cluster.stop();
    },
  };
}

/** @param {string} root @param {{ adminPort: number }[]} places @returns {Promise<import('./etcd-clients.mjs').Clients>} */
async function startRemoteClients(root, places) {
  /** @type {Worker<import('../service/clients.mjs').ClientMethods>} */
  const worker = new Worker('clients', new URL('../service/clients.mjs', import.meta.url));
  const endpoints = places.map(({ adminPort }) => `127.0.0.1:${adminPort}`);
  await worker.call('start', root, endpoints);
  const stop = async () => void (await worker.kill());
  return { member: memberOf('clients', worker), load: (load) => worker.call('load', load), stop };
}
