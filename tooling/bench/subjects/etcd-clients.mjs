import { LineProgram } from '../../processes/line-program.mjs';
import { Worker } from '../../processes/worker.mjs';
import { buildProgram } from '../go/build.mjs';
import { memberOf } from '../lib/instruments.mjs';
import { foreignMember } from '../lib/system-usage.mjs';

/**
 * @typedef {'the Go client' | 'etcd3'} EtcdClient the first only puts and gets
 * @typedef {Pick<import('../lib/measure.mjs').Subject, 'load' | 'stop'> & { member: import('../lib/measure.mjs').Member }} Clients
 */

/**
 * A process of clients that use etcd's protocol.
 * @param {EtcdClient} kind
 * @param {string} url the leader's, because a follower would add a hop to each write
 * @returns {Promise<Clients>}
 */
export async function startEtcdClients(kind, url) {
  if (kind === 'etcd3') {
    /** @type {Worker<import('../etcd/clients.mjs').EtcdClientMethods>} */
    const worker = new Worker('the clients of etcd', new URL('../etcd/clients.mjs', import.meta.url));
    await worker.call('start', url);
    const stop = async () => void (await worker.kill());
    return { member: memberOf('clients', worker), load: (load) => worker.call('load', load), stop };
  }
  const program = new LineProgram(await buildProgram('etcd-client'), [url]);
  return {
    member: foreignMember('clients', program.child),
    load: async (load) => /** @type {import('../lib/load.mjs').Window} */ (await program.ask({ ...load })),
    stop: async () => void (await program.kill()),
  };
}
