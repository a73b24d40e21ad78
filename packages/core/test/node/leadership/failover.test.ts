import { expect, it } from 'vitest';
import { recordingLogger } from '../../../../../tooling/vitest/recording-logger.ts';
import { memoryTransport } from '../../../src/index.js';
import { after, clock } from '../support/clock.js';
import { addressOf, TestCluster } from '../support/cluster.js';

const timing = { heartbeatIntervalMs: 100, electionTimeoutMinMs: 1_000, electionTimeoutMaxMs: 2_000 };

/** The time from the leader's death to the next write. */
async function failoverMs(options, prepare = (_leader) => {}) {
  await using cluster = new TestCluster([...'abc'], { ...timing, ...options });
  const contexts = new Map();
  const start = (id) => {
    const inner = memoryTransport({ network: cluster.network, port: addressOf(id).port });
    const transport = { ...inner, start: (context) => contexts.set(id, context) && inner.start(context) };
    return cluster.start(id, { transport });
  };
  await Promise.all(cluster.ids.map(start));
  await after(5_000);
  const leader = await cluster.leader();
  const follower = await cluster.follower();
  await prepare(leader);
  await leader.stop({ graceful: false });
  contexts.delete(leader.nodeId);
  const diedAt = clock.now();
  for (const context of contexts.values()) context.onPeerDown(leader.nodeId);
  await follower.apply({ add: 1 }, { session: { id: 's', sequence: 1 } });
  return clock.now() - diedAt;
}

it('a write succeeds within a tenth of the election timeout after the leader has died', async () => {
  expect(await failoverMs({})).toBeLessThanOrEqual(100);
});

it('the follower that campaigns logs that a peer-down hint has started the election', async () => {
  const lines = [];
  await failoverMs({ logger: recordingLogger(lines) });
  expect(lines.filter(({ message }) => message.endsWith('starting an election early'))).toHaveLength(1);
});

it('after the leader has died, the followers wait for its lease to end', async () => {
  expect(await failoverMs({ enableLeasedReads: true })).toBeGreaterThanOrEqual(900);
  const startTask = (leader) => new Promise((started) => leader.onLeadership(async () => started()));
  expect(await failoverMs({}, startTask)).toBeGreaterThanOrEqual(900);
});
