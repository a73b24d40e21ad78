/** The clients of an etcd cluster, in a process of their own, as a Node service would call it. */
import { once } from 'node:events';
import { Etcd3, EtcdLockFailedError } from 'etcd3';
import { serve } from '../../processes/serve.mjs';
import { callerMethods } from '../distance/callers.mjs';
import { instruments } from '../lib/instruments.mjs';
import { runLoad } from '../lib/load.mjs';
import { runWatchLoad } from '../service/operations.mjs';

/** @typedef {import('../service/operations.mjs').ServiceLoad} ServiceLoad */

/** @type {Etcd3 | undefined} */
let leader;
let leaderUrl = '';

const methods = {
  ...instruments,
  ...callerMethods({
    write: (key, value) => /** @type {Etcd3} */ (leader).put(key).value(value).exec(),
    read: (key) => /** @type {Etcd3} */ (leader).get(key).string(),
  }),
  /** @param {string} url */
  start(url) {
    leader = new Etcd3({ hosts: url });
    leaderUrl = url;
  },
  /** @param {ServiceLoad} load */
  async load(load) {
    const { operation } = load;
    const client = /** @type {Etcd3} */ (leader);
    const value = Buffer.alloc(load.bytes, 7);
    const put = (/** @type {string} */ key) => client.put(key).value(value).exec();
    if (operation === 'get') {
      await put('read');
      return runLoad(load, () => client.get('read').buffer());
    }
    if (operation === 'lock') return runLoad(load, () => lockOnce(client));
    if (operation === 'election') {
      return runLoad(load, async () => (await client.election('contended').campaign('value').wait()).resign());
    }
    if (operation !== 'watch') return runLoad(load, (number) => put(`client-${number}`));
    const other = new Etcd3({ hosts: leaderUrl });
    const watcher = await other.watch().key('watched').create();
    const window = await runWatchLoad(
      load,
      () => put('watched'),
      () => once(watcher, 'put'),
    );
    await watcher.cancel();
    other.close();
    return window;
  },
};

/** The lock of `etcd3` fails instead of waiting, so a contender tries again at once. @param {Etcd3} client */
async function lockOnce(client) {
  for (;;) {
    try {
      return await (await client.lock('lock').acquire()).release();
    } catch (error) {
      if (!(error instanceof EtcdLockFailedError)) throw error;
    }
  }
}

/** @typedef {typeof methods} EtcdClientMethods */

serve(methods);
