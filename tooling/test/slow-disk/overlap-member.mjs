/**
 * A member in a thread of its own, with a store that syncs on the event loop. As the leader it blocks in the sync of its last
 * command until a follower writes that, and posts whether one did.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { parentPort, workerData } from 'node:worker_threads';
import { memoryStorage, RaftNode, rawCodec } from '../../../packages/core/dist/index.js';

const { self, peers, transportName, options, commandBytes, followerWrites } = workerData;
const transports = await import(`../../../packages/transport-${transportName}/dist/index.js`);
const mark = Buffer.from('the last command');

const storage = memoryStorage();
const batch = storage.batch.bind(storage);
storage.batch = (ops, batchOptions) => {
  if (ops.some((op) => 'value' in op && Buffer.from(op.value).includes(mark))) {
    if (node.isLeader) parentPort?.postMessage(Atomics.wait(followerWrites, 0, 0, 10_000) !== 'timed-out');
    Atomics.add(followerWrites, 0, 1);
    Atomics.notify(followerWrites, 0);
  }
  return batch(ops, batchOptions);
};

const node = new RaftNode({
  nodeId: self.id,
  peers,
  storage,
  transport: transports[`${transportName}Transport`]({ host: self.address, port: self.port, ...options }),
  codec: rawCodec,
  stateMachine: { apply() {}, async *snapshot() {}, async restore() {} },
  electionTimeoutMinMs: 1_000,
  electionTimeoutMaxMs: 2_000,
});
await node.start();
while (!node.isLeader) await sleep(20);
// These let the connections' windows grow.
for (let i = 0; i < 10; i++) await node.apply(Buffer.alloc(commandBytes));
await sleep(200);
await node.apply(Buffer.alloc(1));
await node.apply(Buffer.alloc(commandBytes, mark));
