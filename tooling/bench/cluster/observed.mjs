/** Three members of the default stack in one process, so that its CPU time has all of the work and little of the scheduling. */
import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import { runLoad } from '../lib/load.mjs';
import { until } from '../lib/until.mjs';
import { serve } from '../lib/worker.mjs';
import { mapWriter } from './map.mjs';
import { Observation } from './observing.mjs';
import { loadCore, loadKv, partOf, storages, transports } from './parts.mjs';

/** @type {{ node: import('./observing.mjs').ObservedNode & { isLeader: boolean }, map: import('./map.mjs').MapClient, observation: Observation }[]} */
const members = [];
let builtIn = '';

const methods = {
  /** @param {{ root: string, folder: string, ports: number[] }} plan */
  async start({ root, folder, ports }) {
    const [{ RaftNode }, { KvClient, KvStateMachine }] = await Promise.all([loadCore(root), loadKv(root)]);
    const peers = ports.map((port, index) => ({ id: `n${index + 1}`, address: '127.0.0.1', port }));
    builtIn = root;
    const start = async (/** @type {import('@raft/core').PeerAddress} */ { id, port }) => {
      await mkdir(join(folder, id), { recursive: true });
      const node = new RaftNode({
        nodeId: id,
        clusterId: 'bench',
        peers,
        stateMachine: new KvStateMachine(),
        storage: await partOf(storages, 'sqlite')(root, { folder: join(folder, id), schema: id, dsn: undefined }),
        transport: await partOf(transports, 'grpc')(root, port),
      });
      members.push({ node, map: new KvClient(node), observation: new Observation() });
      await node.start();
    };
    await Promise.all(peers.map(start));
  },
  /** @param {import('../lib/load.mjs').Load & { bytes: number }} load @param {import('./observing.mjs').Way} way */
  async load(load, way) {
    await Promise.all(members.map(({ node, observation }) => observation.change(builtIn, node, way)));
    const { map } = await until('the election of a leader', async () => members.find(({ node }) => node.isLeader));
    return runLoad(load, mapWriter(map, load.bytes));
  },
};

/** @typedef {typeof methods} ObservedMethods */

serve(methods);
