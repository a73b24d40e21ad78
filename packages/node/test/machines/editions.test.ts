import { defineStateMachine } from '@raft/state-machine';
import { describe, expect, it } from 'vitest';
import { createTestCluster } from '../../src/testing/index.ts';
import { inVirtualTime, sleep } from '../pairs/world.ts';
import { DeployedCluster } from '../support/deployed-cluster.ts';

/** Only the first edition lets a handler store an object twice. */
const share = (state) => state.list.push(...Array(2).fill({}));
const rejection = 'is the same object as';
const shop = (more = {}) =>
  defineStateMachine({
    initial: { list: [] },
    commands: { share, add: ({ list }) => list.push({}) },
    queries: { size: ({ list }) => list.length },
    ...more,
  });

/** Like a release that knows no editions. */
const earlier = () => ({
  ...shop(),
  create() {
    const made = shop().create();
    delete made.stateMachine.raftHooks.editions;
    return made;
  },
});

describe.each(['machines', 'stateMachine'])('with %s', (form) => {
  it.each([1, 3])('the first command of a new cluster of %i has the latest edition, even before an election', (size) =>
    inVirtualTime(async () => {
      await using cluster = new DeployedCluster(size, form);
      await Promise.all(cluster.all.map((i) => cluster.start(i, shop())));
      const first = (i) =>
        expect(cluster.at(i).apply('share', undefined, { timeoutMs: 30_000 })).rejects.toThrow(rejection);
      await Promise.all(cluster.all.map(first));
    }),
  );

  it("a new cluster's migrations have it too, and are tried under it", () =>
    inVirtualTime(async () => {
      await using cluster = new DeployedCluster(1, form);
      const migrate = { 2: ({ list }) => void (list.push(1) && delete list[0]) };
      await cluster.join(
        0,
        shop({ version: 2, since: { add: 2 }, migrate, queries: { has: ({ list }) => 0 in list } }),
      );
      await cluster.at(0).read('has');
      await cluster.at(0).apply('add');
      expect((await cluster.at(0).read('has')).value).toBe(false);

      await using failing = new DeployedCluster(1, form);
      await failing.join(0, shop({ version: 2, since: { add: 2 }, migrate: { 2: share } }));
      await expect(failing.at(0).apply('add')).rejects.toMatchObject({ code: 'RAFT_UNSUPPORTED_VERSION' });
      expect(failing.nodes[0].failure).toBeFalsy();
    }));

  it('the edition rises once the last member has it, and a log with both replays as it ran', () =>
    inVirtualTime(async () => {
      await using cluster = new DeployedCluster(3, form);
      await Promise.all(cluster.all.map((i) => cluster.join(i, i === 2 ? earlier() : shop())));
      for (const i of cluster.all) await cluster.at(i).apply('share');
      await cluster.kill(2);
      await sleep(5_000);
      // A member that is down delays no command.
      await cluster.at(0).apply('share', undefined, { timeoutMs: 500 });
      await cluster.join(2, shop());
      await sleep(1_000);
      await expect(cluster.at(1).apply('share')).rejects.toThrow(rejection);
      await cluster.at(0).apply('add');
      await sleep(1_000);
      await Promise.all(cluster.all.map((i) => cluster.kill(i)));
      await cluster.joinAll(shop());
      for (const i of cluster.all) expect((await cluster.at(i).read('size')).value).toBe(9);
    }));

  it('code without the edition stops at its entry', () =>
    inVirtualTime(async () => {
      await using cluster = new DeployedCluster(1, form);
      await cluster.join(0, shop());
      await cluster.at(0).apply('add');
      await cluster.kill(0);
      await expect(cluster.join(0, earlier())).rejects.toMatchObject({ code: 'RAFT_UNSUPPORTED_VERSION' });
    }));
});

it('if the leader does not raise the edition, only one command waits for that', () =>
  inVirtualTime(async () => {
    await using cluster = new DeployedCluster(3, 'stateMachine');
    const made = cluster.all.map(() => shop().create());
    const claim = (i, edition) => Object.assign(made[i].stateMachine.raftHooks.editions, { current: () => edition });
    for (const i of cluster.all) claim(i, 2);
    await Promise.all(cluster.all.map((i) => cluster.join(i, { ...shop(), create: () => made[i] })));
    const follower = cluster.nodes.findIndex(({ isLeader }) => !isLeader);
    claim(follower, 1);
    const add = async (timeoutMs) => (await cluster.at(follower).apply('add', undefined, { timeoutMs })).value;
    await expect(add(500)).rejects.toMatchObject({ indeterminate: false });
    expect([await add(5_000), await add(500)]).toEqual([1, 2]);
  }));

it("a test cluster's first command has the latest edition", async () => {
  await using cluster = await createTestCluster({ machines: { shop: shop() } });
  await expect(cluster.machines.shop.apply('share')).rejects.toThrow(rejection);
});
