import { spawnSync } from 'node:child_process';
import { mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { Cluster } from '../../processes/cluster.mjs';
import { Worker } from '../../processes/worker.mjs';
import { SlowDisk } from '../lib/slow-disk.mjs';
import { etcdLeader, etcdVersion, startEtcdMembers } from '../subjects/etcd.mjs';

/**
 * @typedef {object} Member
 * @property {number} hiddenPort
 * @property {() => import('./callers.mjs').Caller} caller the process that calls this member
 * @property {() => import('../lib/instruments.mjs').MeasuredWorker} [worker] its own process, if that can be profiled
 * @property {(key: string) => Promise<boolean>} has whether it has applied a write of the key
 * @property {() => Promise<void>} kill
 * @property {() => Promise<void>} start
 *
 * @typedef {object} Subject three members behind proxies, with slow syncs
 * @property {string} name
 * @property {() => Promise<{ leader: Member, follower: Member }>} roles
 * @property {(leader: Member, writes: { count: number, bytes: number }) => Promise<void>} fill
 *   quickly produces the log of writes that came one at a time
 * @property {() => Promise<unknown>} stop
 *
 * @typedef {{ folder: string, routes: import('./network.mjs').Route[], syncMs: number }} Surroundings
 */

/** @param {Member[]} members @param {number} leaderAt */
function rolesOf(members, leaderAt) {
  return {
    leader: /** @type {Member} */ (members[leaderAt]),
    follower: /** @type {Member} */ (members.at(leaderAt - 1)),
  };
}

/**
 * @param {string} name
 * @param {import('../cluster/member.mjs').Stack} settings
 * @param {Surroundings} surroundings
 * @returns {Promise<Subject>}
 */
export async function startOurs(name, settings, { folder, routes, syncMs }) {
  const disk = new SlowDisk(mkdtempSync(join(folder, 'disk-')));
  // These members have neither an admin port nor one for etcd's protocol.
  const ports = routes.flatMap(({ port }) => [port, 0, 0]);
  /** @type {import('../subjects/cluster.mjs').MeasuredCluster} */
  const cluster = new Cluster(
    new URL('../cluster/member.mjs', import.meta.url),
    { folder, settings, env: disk.env },
    ports,
  );
  const ids = cluster.places.map(({ id }) => id);
  /** @type {Member[]} */
  const members = routes.map(({ hiddenPort }, i) => {
    const id = /** @type {string} */ (ids[i]);
    const worker = () => cluster.member(id);
    return {
      hiddenPort,
      worker,
      caller: worker,
      has: async (key) => (await worker().attempt('has', [key])).value === true,
      kill: () => cluster.kill(id),
      start: () => cluster.start(id, { hiddenPort }),
    };
  });
  await Promise.all(members.map((member) => member.start()));
  disk.delay(syncMs);
  return {
    name,
    roles: async () => rolesOf(members, ids.indexOf(await cluster.leader())),
    async fill(leader, writes) {
      disk.delay(0);
      // Concurrent writes would share records of the log, which makes a catch-up easier.
      await leader.caller().call('repeat', 'write', { clients: 1, ...writes });
      disk.delay(syncMs);
    },
    stop: () => cluster.stop(),
  };
}

/** @param {Surroundings} surroundings @returns {Promise<Subject>} */
export async function startEtcd({ folder, routes, syncMs }) {
  const services = await startEtcdMembers(folder, 'defaults', { routes, launcher: withSlowSyncs(syncMs) });
  const members = await Promise.all(
    services.map(async (service, i) => {
      /** @type {Worker<import('../etcd/clients.mjs').EtcdClientMethods>} */
      const caller = new Worker('the clients of etcd', new URL('../etcd/clients.mjs', import.meta.url));
      await caller.call('start', service.url);
      return {
        hiddenPort: Number(routes[i]?.hiddenPort),
        caller: () => caller,
        has: (/** @type {string} */ key) => etcdHas(service.url, key).catch(() => false),
        kill: () => service.kill(),
        start: () => service.start(),
      };
    }),
  );
  return {
    name: `etcd ${await etcdVersion()}`,
    roles: async () => rolesOf(members, services.indexOf(await etcdLeader(services))),
    // Each write is an entry of its own in etcd, however many come together.
    fill: (leader, writes) => leader.caller().call('repeat', 'write', { clients: 64, ...writes }),
    async stop() {
      await Promise.all(members.flatMap((member) => [member.caller().kill(), member.kill()]));
      await Promise.all(services.map((service) => service.stop()));
    },
  };
}

/** Go bypasses `SlowDisk`. With the filter, strace stops the program only at its syncs. @param {number} syncMs */
function withSlowSyncs(syncMs) {
  if (syncMs === 0) return [];
  if (spawnSync('strace', ['-V']).status !== 0) {
    throw new Error("slowing etcd's syncs needs strace: install it (apt-get install strace), or pass --sync-ms 0");
  }
  const calls = 'fsync,fdatasync';
  return [
    'strace',
    '-Dfqq',
    '--seccomp-bpf',
    '-o/dev/null',
    `-etrace=${calls}`,
    `-einject=${calls}:delay_exit=${1_000 * syncMs}`,
  ];
}

/** @param {string} url @param {string} key */
async function etcdHas(url, key) {
  const body = JSON.stringify({ key: btoa(key), serializable: true });
  const response = await fetch(`${url}/v3/kv/range`, { method: 'POST', body, signal: AbortSignal.timeout(10_000) });
  return 'kvs' in /** @type {object} */ (await response.json());
}
