/** A member as `@raft/node` starts it. */
import { loaderOf } from '../../compat/checkout.mjs';
import { serve } from '../../processes/serve.mjs';
import { root as checkout } from '../../scripts/lib/workspace.mjs';
import { instruments } from '../lib/instruments.mjs';
import { joinOptionsOf, statsOf } from './join.mjs';
import { runOnMap } from './operations.mjs';

/** @typedef {{ root?: string, start?: import('../subjects/service.mjs').Start, servesEtcd?: boolean, etcdApi?: object }} Settings */

/** @type {import('@raft/kv').KvClient} */
let kv;
/** @type {import('../../compat/checkout.mjs').Loader} */
let loadModule;
let adminPort = 0;

const methods = {
  ...instruments,
  /** @param {import('../../processes/cluster.mjs').MemberPlan & Settings} plan */
  async start(plan) {
    const { root = checkout, start = 'joinCluster', folder, etcdPort, servesEtcd, etcdApi } = plan;
    const etcd_api = servesEtcd ? { enabled: true, bind_port: etcdPort, ...etcdApi } : {};
    const backup = start === 'joinCluster with a history' ? { directory: `${folder}-backups` } : {};
    loadModule = loaderOf(root);
    ({ adminPort } = plan);
    const options = joinOptionsOf(plan);
    const config = { ...options.config, etcd_api, backup };
    const { joinCluster } = await loadModule('node/index');
    ({ kv } = await joinCluster({ ...options, config, thread: start !== 'joinCluster without a thread' }));
  },
  isLeader: async () => (await statsOf(adminPort)).role === 'leader',
  /** @param {import('./operations.mjs').ServiceLoad} load */
  load: (load) => runOnMap(load, loadModule, kv),
};

/** @typedef {typeof methods} MemberMethods */

serve(methods);
