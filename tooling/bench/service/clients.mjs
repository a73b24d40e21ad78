/** Remote clients, in a process of their own. The watcher has its own connection. */
import { connect } from '@raft/client';
import { KvClient } from '@raft/kv';
import { serve } from '../../processes/serve.mjs';
import { instruments } from '../lib/instruments.mjs';
import { runOnMap } from './operations.mjs';

/** @type {KvClient} */
let kv;
/** @type {KvClient} */
let watcher;

const methods = {
  ...instruments,
  /** @param {string[]} endpoints */
  async start(endpoints) {
    kv = new KvClient(await connect({ endpoints }));
    watcher = new KvClient(await connect({ endpoints }));
  },
  /** @param {import('./operations.mjs').ServiceLoad} load */
  load: (load) => runOnMap(load, kv, watcher),
};

/** @typedef {typeof methods} ClientMethods */

serve(methods);
