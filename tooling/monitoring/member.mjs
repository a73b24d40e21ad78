// A member of `record-deploy.mjs`: a service with default settings that writes, works on a queue and runs a schedule.
import { cron, queue } from '@raft/coordination';
import { joinCluster } from '@raft/node';
import { serve } from '../processes/serve.mjs';

/** @type {import('@raft/node').JoinedCluster} */
let cluster;
/** @type {NodeJS.Timeout | undefined} */
let load;

export const methods = {
  /** @param {import('../processes/cluster.mjs').MemberPlan} plan */
  async start({ id, peers, folder, adminPort }) {
    const addresses = peers.map((peer) => `${peer.id}=${peer.address}:${peer.port}`);
    cluster = await joinCluster({ id, peers: addresses, dir: folder, adminPort });
    const { kv } = cluster;
    const mails = queue(kv, 'mails');
    mails.work(() => {});
    cron(kv, 'report', '*/20 * * * * *', () => {});
    load = setInterval(() => Promise.allSettled([kv.set(id, Date.now()), mails.push(id)]), 500);
  },
  isLeader: () => cluster.isLeader,
  async stop() {
    clearInterval(load);
    await cluster.stop();
  },
};

serve(methods);
