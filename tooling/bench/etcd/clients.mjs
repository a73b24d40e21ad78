/** The clients of an etcd cluster, in a process of their own, as a Node service would call it. */
import { Etcd3 } from 'etcd3';
import { runLoad } from '../lib/load.mjs';
import { serve } from '../lib/worker.mjs';

/** @type {Etcd3 | undefined} */
let leader;

const methods = {
  /**
   * Connects to the leader, because a follower would add a hop to each write.
   * @param {string[]} urls
   */
  async start(urls) {
    for (const url of urls) {
      const client = new Etcd3({ hosts: url });
      const status = await client.maintenance.status();
      if (status.leader === status.header.member_id) {
        leader = client;
        return;
      }
      client.close();
    }
    throw new Error('the etcd cluster has no leader');
  },
  /** @param {import('../lib/load.mjs').Load & { bytes: number }} load */
  load(load) {
    const client = /** @type {Etcd3} */ (leader);
    const value = Buffer.alloc(load.bytes, 7);
    return runLoad(load, async (number) => {
      await client.put(`client-${number}`).value(value);
    });
  },
};

/** @typedef {typeof methods} EtcdClientMethods */

serve(methods);
