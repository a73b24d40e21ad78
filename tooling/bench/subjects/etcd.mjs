import { join } from 'node:path';
import { freePorts } from '../../processes/ports.mjs';
import { Worker } from '../../processes/worker.mjs';
import { runProgram, startService } from '../../services/index.mjs';
import { execArgv, memberOf } from '../lib/instruments.mjs';
import { usageOfProcess } from '../lib/system-usage.mjs';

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
 * Three members of etcd, called from Node through `etcd3`.
 * @param {string} folder
 * @param {'defaults' | 'tuned'} [settings]
 * @returns {Promise<import('../lib/measure.mjs').Subject>}
 */
export async function startEtcd(folder, settings = 'defaults') {
  const { args, env } = settings === 'tuned' ? tuning : { args: [], env: {} };
  const peers = (await freePorts(3)).map((port, index) => ({ name: `e${index + 1}`, url: `http://127.0.0.1:${port}` }));
  const cluster = peers.map(({ name, url }) => `${name}=${url}`).join(',');
  const services = await Promise.all(
    peers.map(({ name, url }) =>
      startService('etcd-3.5', {
        env,
        args: () => [
          ...[`--name=${name}`, `--data-dir=${join(folder, name)}`, `--initial-cluster=${cluster}`],
          ...[`--listen-peer-urls=${url}`, `--initial-advertise-peer-urls=${url}`],
          ...args,
        ],
      }),
    ),
  );
  /** @type {Worker<import('../etcd/clients.mjs').EtcdClientMethods>} */
  const clients = new Worker('the clients of etcd', new URL('../etcd/clients.mjs', import.meta.url), { execArgv });
  const leaderUrl = await clients.call(
    'start',
    services.map(({ url }) => url),
  );
  services.sort((a, b) => Number(b.url === leaderUrl) - Number(a.url === leaderUrl));
  return {
    name: settings === 'tuned' ? 'etcd through etcd3, tuned' : 'etcd through etcd3',
    members: [
      ...services.map(({ process }, index) => ({
        name: `server ${index + 1}`,
        usage: () => usageOfProcess(process?.pid ?? 0),
      })),
      memberOf('clients', clients),
    ],
    load: (load) => clients.call('load', load),
    async stop() {
      await clients.kill();
      await Promise.all(services.map((service) => service.stop()));
    },
  };
}
