/** Remote clients, in a process of their own. The watcher has its own connection. */
import { loaderOf } from '../../compat/checkout.mjs';
import { serve } from '../../processes/serve.mjs';
import { instruments } from '../lib/instruments.mjs';
import { runOnMap } from './operations.mjs';

/** @type {import('@raft/kv').KvClient} */
let kv;
/** @type {import('@raft/kv').KvClient} */
let watcher;
/** @type {import('../../compat/checkout.mjs').Loader} */
let loadModule;

const methods = {
  ...instruments,
  /** @param {string} root the checkout whose build is measured @param {string[]} endpoints */
  async start(root, endpoints) {
    loadModule = loaderOf(root);
    const [{ connect }, { KvClient }] = await Promise.all([loadModule('client/index'), loadModule('kv/index')]);
    kv = new KvClient(await connect({ endpoints }));
    watcher = new KvClient(await connect({ endpoints }));
  },
  /** @param {import('./operations.mjs').ServiceLoad} load */
  load: (load) => runOnMap(load, loadModule, kv, watcher),
};

/** @typedef {typeof methods} ClientMethods */

serve(methods);
