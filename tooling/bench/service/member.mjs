/** A member as `@raft/node` starts it. */
import { once } from 'node:events';
import { get } from 'node:http';
import { json } from 'node:stream/consumers';
import { loaderOf } from '../../compat/checkout.mjs';
import { serve } from '../../processes/serve.mjs';
import { root as checkout } from '../../scripts/lib/workspace.mjs';
import { instruments } from '../lib/instruments.mjs';
import { secret } from '../lib/secret.mjs';
import { runOnMap } from './operations.mjs';

/** @typedef {{ root?: string, start?: import('../subjects/service.mjs').Start, servesEtcd?: boolean, etcdApi?: object }} Settings */

/** @type {import('@raft/kv').KvClient} */
let kv;
/** @type {import('../../compat/checkout.mjs').Loader} */
let loadModule;
let statusUrl = '';

const methods = {
  ...instruments,
  /** @param {import('../../processes/cluster.mjs').MemberPlan & Settings} plan */
  async start({ root = checkout, start = 'joinCluster', id, peers, folder, adminPort, etcdPort, servesEtcd, etcdApi }) {
    const etcd_api = servesEtcd ? { enabled: true, bind_port: etcdPort, ...etcdApi } : {};
    const backup = start === 'joinCluster with a history' ? { directory: `${folder}-backups` } : {};
    loadModule = loaderOf(root);
    statusUrl = `http://127.0.0.1:${adminPort}/consensus/status`;
    const options = {
      id,
      peers: peers.map((peer) => `${peer.id}=${peer.address}:${peer.port}`),
      dir: folder,
      secret,
      adminPort,
      config: { etcd_api, backup, observability: { logging: { level: /** @type {const} */ ('error') } } },
    };
    const { joinCluster } = await loadModule('node/index');
    ({ kv } = await joinCluster({ ...options, thread: start !== 'joinCluster without a thread' }));
  },
  async isLeader() {
    const [response] = await once(get(statusUrl), 'response');
    return /** @type {import('@raft/admin-http').NodeStatus} */ (await json(response)).stats.role === 'leader';
  },
  /** @param {import('./operations.mjs').ServiceLoad} load */
  load: (load) => runOnMap(load, loadModule, kv),
};

/** @typedef {typeof methods} MemberMethods */

serve(methods);
