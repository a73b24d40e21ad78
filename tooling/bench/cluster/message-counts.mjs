/** Counts the messages and round trips of a call, on members that share this process. */
import { loaderOf } from '../../compat/checkout.mjs';
import { until } from '../../processes/until.mjs';
import { root } from '../../scripts/lib/workspace.mjs';
import { Counter } from './counter.mjs';
import { delayMessages } from './slow-network.mjs';

/**
 * @typedef {import('./counter.mjs').CounterNode} CounterNode
 * @typedef {Record<'leaderWrite' | 'followerWrite' | 'leaderRead' | 'followerRead', number>} PerCall
 * @typedef {(call: () => Promise<unknown>, sent: () => number) => Promise<number>} Measurement
 */

/** Enough that periodic messages are lost in the rounding. */
const countedCalls = 2_000;
/** Long enough that processing times are lost in the rounding. */
const roundTripMs = 60;
const timedCalls = 5;

/** The messages among all members, for calls that follow each other. @param {number} voters */
export function messagesPerCall(voters) {
  return measureCalls(voters, 0, async (call, sent) => {
    const before = sent();
    for (let i = 0; i < countedCalls; i++) await call();
    return Math.round((sent() - before) / countedCalls);
  });
}

/** @param {number} voters */
export function roundTripsPerCall(voters) {
  return measureCalls(voters, roundTripMs, async (call) => {
    const startedAt = performance.now();
    for (let i = 0; i < timedCalls; i++) await call();
    return Math.round((performance.now() - startedAt) / timedCalls / roundTripMs);
  });
}

/** @param {number} voters @param {number} networkMs @param {Measurement} measure @returns {Promise<PerCall>} */
async function measureCalls(voters, networkMs, measure) {
  const { MemoryNetwork, memoryStorage, memoryTransport, RaftNode, rawCodec } = await loaderOf(root)('core/index');
  const network = new MemoryNetwork();
  const peers = Array.from({ length: voters }, (_, i) => ({ id: `n${i + 1}`, address: 'memory', port: i + 1 }));
  let messages = 0;
  const sent = () => messages;
  /** @type {CounterNode[]} */
  const nodes = peers.map(({ id, port }) => {
    const transport = memoryTransport({ network, port });
    const { send } = transport;
    transport.send = (to, message) => {
      messages++;
      send(to, message);
    };
    if (networkMs > 0) delayMessages(transport, networkMs);
    const storage = memoryStorage();
    return new RaftNode({ nodeId: id, peers, transport, storage, codec: rawCodec, stateMachine: new Counter() });
  });
  try {
    await Promise.all(nodes.map((node) => node.start()));
    const leader = await until('the election of a leader', () => nodes.find((node) => node.isLeader));
    const follower = /** @type {CounterNode} */ (nodes.find((node) => node !== leader));
    const command = Buffer.alloc(256);
    await follower.apply(command);
    return {
      leaderWrite: await measure(() => leader.apply(command), sent),
      followerWrite: await measure(() => follower.apply(command), sent),
      leaderRead: await measure(() => leader.read(null), sent),
      followerRead: await measure(() => follower.read(null), sent),
    };
  } finally {
    await Promise.all(nodes.map((node) => node.stop({ graceful: false })));
  }
}
