// @module-tag variant

import { describe, expect, it } from 'vitest';
import type { LeadershipContext } from '../../../src/index.js';
import { after, clock } from '../support/clock.js';
import { TestCluster, until } from '../support/cluster.js';

type Node = ReturnType<TestCluster['node']>;
type Resign = (leader: Node, follower: Node) => Promise<unknown>;

const ids = ['a', 'b', 'c'];

function aborted(signal: AbortSignal): Promise<unknown> {
  return new Promise((resolve) => signal.addEventListener('abort', resolve));
}

/** Gives every node a task that runs `cleanUp` after its abort, and waits until the first has begun. */
async function withTasks(cluster: TestCluster, cleanUp: (node: Node, context: LeadershipContext) => Promise<unknown>) {
  const steps: string[] = [];
  for (const node of cluster.nodes.values()) {
    node.onLeadership(async (context) => {
      steps.push('begins');
      await aborted(context.signal);
      await cleanUp(node, context);
      steps.push('ends');
    });
  }
  await until(() => steps.length === 1);
  await after(100);
  return { steps, leader: await cluster.leader(), follower: await cluster.follower() };
}

const resignations: [string, Resign][] = [
  ['stop', (leader) => leader.stop()],
  ['stepDown', (leader) => leader.stepDown()],
  ['transferLeadership', (leader, { nodeId }) => leader.transferLeadership(nodeId)],
  ['removeNode', (leader) => leader.removeNode(leader.nodeId)],
  ['demoteNode', (leader) => leader.demoteNode(leader.nodeId)],
  ['replaceNodes', (leader) => leader.replaceNodes({ remove: [leader.nodeId] })],
];

describe('a leader that resigns', () => {
  it.each<[string, Resign]>([
    ...resignations,
    ["a follower's transferLeadership", (_, follower) => follower.transferLeadership()],
    ["a follower's removeNode", ({ nodeId }, follower) => follower.removeNode(nodeId)],
  ])(
    "by %s holds its lease until its leadership task has finished, and the next leader's task starts only afterwards",
    async (_, resign) => {
      await using cluster = await TestCluster.start(ids);
      const leases: boolean[] = [];
      const { steps, leader, follower } = await withTasks(cluster, async (node, { term, holdsLease }) => {
        await after(1_500);
        leases.push(holdsLease());
        await node.apply({ add: 1 }, { term });
      });
      await resign(leader, follower);
      await until(() => steps.length === 3);
      expect(steps).toEqual(['begins', 'ends', 'begins']);
      expect(leases).toEqual([true]);
      expect(leader.isLeader).toBe(false);
    },
  );

  it.each(resignations)(
    'by calling %s inside a leadership task waits for its other tasks to finish, but not for the calling task',
    async (_, resign) => {
      await using cluster = await TestCluster.start(ids);
      const { steps, leader, follower } = await withTasks(cluster, () => after(300));
      const start = clock.now();
      let tookMs = 0;
      leader.onLeadership(async () => {
        await after(1);
        await Promise.all([resign(leader, follower)]);
        tookMs = clock.now() - start;
      });
      await until(() => tookMs > 0 && steps.length === 3);
      expect(steps).toEqual(['begins', 'ends', 'begins']);
      expect(tookMs).toBeLessThan(1_000);
    },
  );

  it('stops waiting for a task that itself waits for the stop', async () => {
    await using cluster = await TestCluster.start(ids);
    const { leader } = await withTasks(cluster, (node) => after(50).then(() => node.stop()));
    const start = clock.now();
    await leader.stop();
    expect(clock.now() - start).toBeLessThan(1_000);
  });

  it("by calling stepDown with a leadership task's own signal still steps down, although stepping down aborts that signal", async () => {
    await using cluster = await TestCluster.start(ids);
    const { leader } = await withTasks(cluster, () => after(300));
    const result = await new Promise((resolve, reject) => {
      leader.onLeadership(({ signal }) => leader.stepDown({ signal }).then(resolve, reject));
    });
    expect(result).toMatchObject({ leader: (await cluster.leader()).nodeId });
    expect(leader.isLeader).toBe(false);
  });

  it.each(['stop', 'stepDown'] as const)(
    'by %s gives up leadership after timeoutMs if a leadership task never finishes',
    async (method) => {
      await using cluster = await TestCluster.start(ids);
      const { leader, follower } = await withTasks(cluster, () => new Promise(() => {}));
      const start = clock.now();
      await leader[method]({ timeoutMs: 2_000 });
      expect(clock.now() - start).toBeGreaterThanOrEqual(1_800);
      expect(clock.now() - start).toBeLessThan(2_200);
      await after(20);
      expect([null, leader.nodeId]).not.toContain(follower.leader);
    },
  );

  it("because one leadership task has thrown waits for its other tasks to finish before the next leader's task starts", async () => {
    await using cluster = await TestCluster.start(ids);
    const { steps, leader } = await withTasks(cluster, () => after(1_500));
    leader.onLeadership(() => Promise.reject(new Error('broken')));
    await until(() => steps.length === 3);
    expect(steps).toEqual(['begins', 'ends', 'begins']);
    expect(leader.isLeader).toBe(false);
  });
});

describe('a leader that keeps its leadership', () => {
  it('restarts its task after a failed transfer, and not before the transfer has ended', async () => {
    await using cluster = await TestCluster.start(ids);
    const { steps, leader, follower } = await withTasks(cluster, () => after(5));
    await follower.stop();
    await leader.apply({ add: 1 });
    await expect(leader.transferLeadership(follower.nodeId, { timeoutMs: 60 })).rejects.toMatchObject({
      code: 'RAFT_TRANSFER_FAILED',
    });
    expect(steps).toEqual(['begins', 'ends']);
    await until(() => steps.length === 3);
    expect(leader.isLeader).toBe(true);
  });

  it('restarts its task when the caller aborts the wait', async () => {
    await using cluster = await TestCluster.start(ids);
    const { steps, leader } = await withTasks(cluster, () => after(500));
    const controller = new AbortController();
    void after(50).then(() => controller.abort(new Error('never mind')));
    await expect(leader.stepDown({ signal: controller.signal })).rejects.toThrow('never mind');
    await until(() => steps.length === 3);
    expect(leader.isLeader).toBe(true);
  });

  it('does not abort its task for requests that leave it the leader', async () => {
    await using cluster = await TestCluster.start(ids);
    const { steps, leader, follower } = await withTasks(cluster, async () => {});
    await expect(leader.transferLeadership('z')).rejects.toMatchObject({ code: 'RAFT_PEER_NOT_FOUND' });
    await leader.transferLeadership(leader.nodeId);
    await leader.removeNode(leader.nodeId, { dryRun: true });
    await leader.demoteNode(follower.nodeId);
    expect(steps).toEqual(['begins']);
  });
});

it.each([true, false])('the stop of a single node waits for its task if it is graceful (%s)', async (graceful) => {
  await using cluster = await TestCluster.start(['a']);
  let holds = (): boolean => true;
  const { steps, leader } = await withTasks(cluster, (_, { holdsLease }) => {
    holds = holdsLease;
    return after(1_500);
  });
  await leader.stop({ graceful });
  expect(steps).toEqual(graceful ? ['begins', 'ends'] : ['begins']);
  expect(holds()).toBe(false);
});
