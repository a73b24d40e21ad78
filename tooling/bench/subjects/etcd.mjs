import { join } from 'node:path';
import { freePorts } from '../../processes/ports.mjs';
import { until } from '../../processes/until.mjs';
import { runProgram, startService } from '../../services/index.mjs';
import { foreignMember } from '../lib/system-usage.mjs';
import { startEtcdClients } from './etcd-clients.mjs';

/** Fewer and larger commits of the backend, a faster free list, and less garbage collection. */
const tuning = {
  args: ['--backend-batch-interval=1s', '--backend-batch-limit=100000', '--backend-bbolt-freelist-type=map'],
  env: { GOGC: '400' },
};

/** For example `3.5.16`. */
export async function etcdVersion() {
  return /etcd Version: (\S+)/.exec(await runProgram('etcd-3.5', ['--version']))?.[1] ?? 'unknown';
}

/**
 * Members of etcd, and a process of clients.
 * @param {string} folder
 * @param {import('./etcd-clients.mjs').EtcdClient} client
 * @param {'defaults' | 'tuned'} [settings]
 * @param {number} [size]
 * @returns {Promise<import('../lib/measure.mjs').Subject>}
 */
export async function startEtcd(folder, client, settings = 'defaults', size = 3) {
  const services = await startEtcdMembers(folder, settings, { size });
  const { url: leaderUrl } = await etcdLeader(services);
  services.sort((a, b) => Number(b.url === leaderUrl) - Number(a.url === leaderUrl));
  const clients = await startEtcdClients(client, leaderUrl);
  return {
    name: `etcd through ${client}${settings === 'tuned' ? ', tuned' : ''}`,
    hasNoJit: client !== 'etcd3',
    members: [
      ...services.map(({ process }, index) => foreignMember(index === 0 ? 'leader' : `follower ${index}`, process)),
      clients.member,
    ],
    load: clients.load,
    async stop() {
      await clients.stop();
      await Promise.all(services.map((service) => service.stop()));
    },
  };
}

/**
 * @param {string} folder
 * @param {'defaults' | 'tuned'} [settings]
 * @param {{ routes?: import('../distance/network.mjs').Route[], launcher?: string[], size?: number }} [surroundings]
 */
export async function startEtcdMembers(folder, settings = 'defaults', { routes, launcher = [], size = 3 } = {}) {
  const { args, env } = settings === 'tuned' ? tuning : { args: [], env: {} };
  const ports = routes ?? (await freePorts(size)).map((port) => ({ port, hiddenPort: port }));
  const peers = ports.map(({ port, hiddenPort }, index) => ({
    name: `e${index + 1}`,
    url: `http://127.0.0.1:${port}`,
    hiddenPort,
  }));
  const cluster = peers.map(({ name, url }) => `${name}=${url}`).join(',');
  return Promise.all(
    peers.map(({ name, url, hiddenPort }) =>
      startService('etcd-3.5', {
        env,
        launcher,
        args: () => [
          ...[`--name=${name}`, `--data-dir=${join(folder, name)}`, `--initial-cluster=${cluster}`],
          ...[`--listen-peer-urls=http://127.0.0.1:${hiddenPort}`, `--initial-advertise-peer-urls=${url}`],
          ...args,
        ],
      }),
    ),
  );
}

/** @param {Awaited<ReturnType<typeof startEtcdMembers>>} services */
export function etcdLeader(services) {
  return until('the election of a leader of etcd', async () => {
    const leads = await Promise.all(services.map(({ url }) => isLeader(url)));
    return services[leads.indexOf(true)];
  });
}

/** @param {string} url */
async function isLeader(url) {
  const response = await fetch(`${url}/v3/maintenance/status`, { method: 'POST', body: '{}' });
  const { leader, header } = /** @type {{ leader: string, header: { member_id: string } }} */ (await response.json());
  return leader === header.member_id;
}
