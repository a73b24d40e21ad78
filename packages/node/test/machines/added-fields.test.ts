import { defineStateMachine } from '@raft/state-machine';
import { describe, expect, it } from 'vitest';
import { inVirtualTime, sleep } from '../pairs/world.ts';
import { DeployedCluster } from '../support/deployed-cluster.ts';

const shop = (more = {}) =>
  defineStateMachine({
    initial: { paid: 0, rules: {}, setupCode: 'x' },
    commands: {
      pay: (state, cents) => (state.paid += cents),
      finishSetup: (state) => delete state.setupCode,
    },
    queries: { all: (state) => state },
    ...more,
  });
const limited = { initial: { paid: 0, rules: {}, setupCode: 'x', limit: 100 } };
const migrating = (migrate) => ({ version: 2, migrate: { 2: (state) => void migrate(state) } });
const unrelated = migrating((state) => Object.assign(state, { currency: 'EUR' }));
const setting = migrating((state) => Object.assign(state, { limit: 100 }));

describe.each(['machines', 'stateMachine'])('with %s', (form) => {
  /** Runs each release in turn on the same data, and returns the last state. */
  async function deploy(cluster, ...releases) {
    let state;
    for (const release of releases) {
      await cluster.join(0, shop(release));
      await sleep(1_000);
      await cluster.at(0).apply('pay', 1);
      await cluster.at(0).apply('finishSetup');
      state = (await cluster.at(0).read('all')).value;
      await cluster.stop(0);
    }
    return state;
  }

  it.each([
    ['at the top', {}, limited, 'state.limit'],
    ['in a nested object', {}, { initial: { paid: 0, rules: { limit: 100 } } }, 'state.rules.limit'],
    ['beside an older migration', unrelated, { ...limited, ...unrelated }, 'state.limit'],
    ['beside a new migration that forgets it', {}, { ...limited, ...unrelated }, 'state.limit'],
  ])('a field that is added to initial %s refuses the start, and changes nothing', (_, before, after, field) =>
    inVirtualTime(async () => {
      await using cluster = new DeployedCluster(1, form);
      await expect(deploy(cluster, before, after)).rejects.toMatchObject({
        code: 'RAFT_INVALID_CONFIG',
        message: expect.stringContaining(field),
        details: { fields: [field], ...(form === 'machines' && { machine: 'seats' }) },
      });
      expect(await deploy(cluster, before)).toMatchObject({ paid: 2 });
    }),
  );

  const removing = migrating((state) => delete state.rules);
  it.each([
    ['a command has deleted', [{}, {}, {}]],
    ['a migration has deleted', [{}, removing, removing]],
    ['a migration sets', [{}, { ...limited, ...setting }, { ...limited, ...setting }]],
    ['was deleted, and is back in initial after a rollback', [{}, { initial: { paid: 0, rules: {} } }, {}]],
  ])('a field that %s refuses nothing', (_, releases) =>
    inVirtualTime(async () => {
      await using cluster = new DeployedCluster(1, form);
      expect(await deploy(cluster, ...releases)).toMatchObject({ paid: 3 });
    }),
  );

  it('after a crash without a snapshot, an added field refuses the start too', () =>
    inVirtualTime(async () => {
      await using cluster = new DeployedCluster(1, form);
      await cluster.join(0, shop());
      await cluster.at(0).apply('pay', 1);
      await sleep(500);
      await cluster.kill(0);
      await expect(cluster.join(0, shop(limited))).rejects.toThrow(/initial/);
    }));

  it('in a rolling deploy, new code restarts and receives a snapshot before its migration sets the field', () =>
    inVirtualTime(async () => {
      await using cluster = new DeployedCluster(3, form);
      const options = { trailingLogs: 0 };
      const next = shop({ ...limited, ...setting });
      await cluster.joinAll(shop(), options);
      await cluster.at(0).apply('pay', 1);
      await cluster.stop(0);
      await cluster.at(1).apply('pay', 1);
      await sleep(1_000);
      for (const i of [1, 2]) await cluster.nodes[i].snapshot();
      await cluster.join(0, next, options);
      await cluster.at(0).apply('pay', 1);
      await cluster.stop(0);
      // Its own snapshot must not pass the field off as deleted.
      await expect(cluster.join(0, shop(limited), options)).rejects.toThrow('state.limit');
      await cluster.join(0, next, options);
      for (const i of [1, 2]) {
        await cluster.stop(i);
        await cluster.join(i, next, options);
      }
      await sleep(5_000);
      for (const i of cluster.all)
        expect((await cluster.at(i).read('all')).value).toMatchObject({ paid: 3, limit: 100 });
    }));
});
