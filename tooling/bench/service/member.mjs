/** A member as `@raft/node` starts it. */
import { startNode } from '@raft/node';
import { serve } from '../../processes/serve.mjs';
import { instruments } from '../lib/instruments.mjs';
import { runOnMap } from './operations.mjs';

/** @type {import('@raft/node').StartedNode} */
let member;

const methods = {
  ...instruments,
  /** @param {import('../../processes/cluster.mjs').MemberPlan & { servesEtcd?: boolean, etcdApi?: object }} plan */
  async start({ id, peers, folder, adminPort, etcdPort, servesEtcd, etcdApi }) {
    const etcd_api = servesEtcd ? { enabled: true, bind_port: etcdPort, ...etcdApi } : {};
    member = await startNode({
      id,
      peers: peers.map((peer) => `${peer.id}=${peer.address}:${peer.port}`),
      dir: folder,
      adminPort,
      config: { etcd_api, observability: { logging: { level: 'error' } } },
    });
  },
  isLeader: () => member.node.isLeader,
  /** @param {import('./operations.mjs').ServiceLoad} load */
  load: (load) => runOnMap(load, member.kv),
};

/** @typedef {typeof methods} MemberMethods */

serve(methods);
