/** One member of a measured cluster, in a process of its own. */
import { serve } from '../lib/worker.mjs';
import { Ballast } from './ballast.mjs';
import { Counter } from './counter.mjs';
import { drive } from './driving.mjs';
import { Observation } from './observing.mjs';
import { loadCore, partOf, storages, transports } from './parts.mjs';
import { firstWrite, longestGap } from './recovery.mjs';

/**
 * @typedef {object} MemberPlan
 * @property {string} root the checkout whose build is measured
 * @property {string} id
 * @property {number} port
 * @property {import('@raft/core').PeerAddress[]} peers the initial members; none for one that is added later
 * @property {string} folder
 * @property {string} transport a name of `transports`
 * @property {string} storage a name of `storages`
 * @property {string} [dsn] of the server, for the storage that needs one
 * @property {Partial<import('@raft/core').RaftTuning>} [tuning] what is not at its default
 * @property {number} [snapshotBytes] the size of the state; by default a number
 */

/** A large snapshot can take long on a slow machine. That is a result, not a failure. */
const addTimeoutMs = 600_000;

/** @type {import('./driving.mjs').CounterNode | undefined} */
let node;
let builtIn = '';
const observation = new Observation();

const methods = {
  /** @param {MemberPlan} plan */
  async start({ root, id, port, peers, folder, transport, storage, dsn, tuning, snapshotBytes }) {
    const { RaftNode, rawCodec } = await loadCore(root);
    builtIn = root;
    node = new RaftNode({
      ...tuning,
      nodeId: id,
      clusterId: 'bench',
      peers,
      codec: rawCodec,
      stateMachine: snapshotBytes === undefined ? new Counter() : new Ballast(snapshotBytes),
      storage: await partOf(storages, storage)(root, { folder, dsn, schema: id }),
      transport: await partOf(transports, transport)(root, port),
    });
    await node.start();
  },
  leads: () => started().isLeader,
  applied: () => started().stats().lastApplied,
  /** @param {Parameters<typeof drive>[1]} load */
  load: (load) => drive(started(), load),
  /** @param {import('./observing.mjs').Way} way */
  observe: (way) => observation.change(builtIn, started(), way),
  firstWrite: () => firstWrite(started()),
  /** @param {number} durationMs */
  longestGap: (durationMs) => longestGap(started(), durationMs),
  transferLeadership: () => started().transferLeadership(),
  snapshot: () => started().snapshot(),
  /** @param {import('@raft/core').PeerAddress} peer */
  addNode: ({ id, address, port }) => started().addNode(id, address, port, { timeoutMs: addTimeoutMs }),
};

/** @typedef {typeof methods} MemberMethods */

serve(methods);

function started() {
  if (node === undefined) throw new Error('the member was not started');
  return node;
}
