import { join } from 'node:path';
import { startService } from '../../services/index.mjs';
import { freePorts } from '../../services/ports.mjs';
import { usageOfProcess } from '../lib/system-usage.mjs';
import { WorkerProcess } from '../lib/worker-process.mjs';

/**
 * Three members of etcd with its defaults, called from Node through `etcd3`.
 * @param {string} folder
 * @param {'etcd' | 'etcd-3.5'} [release]
 * @returns {Promise<import('../lib/measure.mjs').Subject>}
 */
export async function startEtcd(folder, release = 'etcd') {
  const peers = (await freePorts(3)).map((port, index) => ({ name: `e${index + 1}`, url: `http://127.0.0.1:${port}` }));
  const cluster = peers.map(({ name, url }) => `${name}=${url}`).join(',');
  const services = await Promise.all(
    peers.map(({ name, url }) =>
      startService(release, {
        args: () => [
          ...[`--name=${name}`, `--data-dir=${join(folder, name)}`, `--initial-cluster=${cluster}`],
          ...[`--listen-peer-urls=${url}`, `--initial-advertise-peer-urls=${url}`],
        ],
      }),
    ),
  );
  /** @type {WorkerProcess<import('../etcd/clients.mjs').EtcdClientMethods>} */
  const clients = new WorkerProcess('the clients of etcd', new URL('../etcd/clients.mjs', import.meta.url));
  await clients.call(
    'start',
    services.map(({ url }) => url),
  );
  return {
    name: 'etcd through etcd3',
    members: [
      { name: 'clients', usage: () => clients.call('usage'), worker: clients },
      ...services.map(({ process }, index) => ({
        name: `server ${index + 1}`,
        usage: () => usageOfProcess(process?.pid ?? 0),
      })),
    ],
    load: (load) => clients.call('load', load),
    async stop() {
      await clients.kill();
      await Promise.all(services.map((service) => service.stop()));
    },
  };
}
