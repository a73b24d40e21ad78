import { json } from 'node:stream/consumers';
import { systemClock } from '@raft/core';
import { KvClient } from '@raft/kv';
import { defineStateMachine } from '@raft/state-machine';
import { describe, expect, it, vi } from 'vitest';
import { recordingLogger } from '../../../../tooling/vitest/member-setting.ts';
import { inVirtualTime, sleep } from '../pairs/world.ts';
import { DeployedCluster } from '../support/deployed-cluster.ts';

const initial = { mail: '', totals: {} };
const user = (more = {}) =>
  defineStateMachine({
    initial,
    commands: {
      set: (state, mail) => {
        state.mail = mail;
      },
    },
    queries: { all: (state) => state },
    ...more,
  });

/** Like `user`, but a plain state machine, which has no trial of its own. */
const mailClass = (version, more = {}) => ({
  ...user(),
  create() {
    let mail = '';
    const stateMachine = {
      version,
      apply: ({ command }) => {
        mail = command.payload;
      },
      query: () => mail,
      onVersionChange: () => {
        mail = mail.toLowerCase();
      },
      tryVersionChange: async () => void mail.toLowerCase(),
      async *snapshot() {
        yield Buffer.from(JSON.stringify(mail));
      },
      async restore(chunks) {
        mail = await json(chunks);
      },
      ...more,
    };
    return { ...user().create(), stateMachine };
  },
});

describe.each(['machines', 'stateMachine'])('with %s', (form) => {
  it('a migration that throws leaves the old version, until the state is corrected', () =>
    inVirtualTime(async () => {
      await using cluster = new DeployedCluster(3, form);
      const logger = { ...recordingLogger(), error: vi.fn() };
      const migrate = {
        2: (state) => {
          state.totals.runs = (state.totals.runs ?? 0) + 1;
        },
        3: (state) => {
          state.mail = state.mail.toLowerCase();
        },
      };
      const next = user({ version: 3, migrate });
      const allHave = async (state) => {
        await sleep(2_000);
        for (const i of cluster.all) expect((await cluster.at(i).read('all')).value).toEqual(state);
      };
      await cluster.joinAll(user());
      await cluster.at(0).apply('set', null);
      for (const release of [next, user(), next]) {
        for (const i of cluster.all) await cluster.stop(i).then(() => cluster.join(i, release, { logger }));
        await allHave({ mail: null, totals: {} });
      }
      expect(logger.error.mock.calls[0][1]).toMatch(
        /'seats' stays at version 1.*version 3 fails.*toLowerCase.*pause all/,
      );
      await cluster.at(0).apply('set', 'Ann');
      await allHave({ mail: 'ann', totals: { runs: 1 } });
    }));

  it.each([null, false])('a class with %j for its optional methods migrates without a trial', (off) =>
    inVirtualTime(async () => {
      await using cluster = new DeployedCluster(1, form);
      await cluster.joinAll(mailClass(1));
      await cluster.at(0).apply('set', 'Ann');
      await cluster.stop(0);
      const names = ['tryVersionChange', 'lastApplied', 'validate', 'versionOf', 'digest', 'nextWakeTime', 'onWake'];
      await cluster.join(0, mailClass(2, Object.fromEntries(names.map((name) => [name, off]))));
      await sleep(2_000);
      expect((await cluster.at(0).read('all')).value).toBe('ann');
    }),
  );

  it('a class with tryVersionChange keeps the old version too, until the state is corrected', () =>
    inVirtualTime(async () => {
      await using cluster = new DeployedCluster(3, form);
      const logger = { ...recordingLogger(), error: vi.fn() };
      await cluster.joinAll(mailClass(1));
      await cluster.at(0).apply('set', null);
      for (const i of cluster.all) await cluster.stop(i).then(() => cluster.join(i, mailClass(2), { logger }));
      await sleep(2_000);
      expect(logger.error.mock.calls[0][1]).toMatch(/'seats' stays at version 1.*version 2 fails.*toLowerCase/);
      await cluster.at(0).apply('set', 'Ann');
      await sleep(2_000);
      for (const i of cluster.all) expect((await cluster.at(i).read('all')).value).toBe('ann');
    }));

  it.each([1, 3])(
    'in a cluster of %i with no writes during the upgrade, each member calls the migration once, and all reach the same state',
    (size) =>
      inVirtualTime(async () => {
        await using cluster = new DeployedCluster(size, form);
        await cluster.joinAll(user());
        await cluster.at(0).apply('set', 'ann');
        for (const i of cluster.all) {
          const constant = { runs: 0 };
          const migration = (state, entry) => {
            state.totals = constant;
            state.totals.runs++;
            state.entry = entry;
            vi.setSystemTime(Date.now() + 5);
          };
          await cluster.stop(i);
          await cluster.join(i, user({ version: 2, migrate: { 2: migration } }));
        }
        await sleep(2_000);
        const states = await Promise.all(cluster.all.map(async (i) => (await cluster.at(i).read('all')).value));
        for (const state of states) expect(state).toEqual({ mail: 'ann', totals: { runs: 1 }, entry: states[0].entry });
      }),
  );

  it('the version rises even if the leader loses leadership during every trial run of the migration', () =>
    inVirtualTime(async () => {
      await using cluster = new DeployedCluster(3, form);
      await cluster.joinAll(user());
      await cluster.at(0).apply('set', 'ann');
      const runs = [0, 0, 0];
      for (const i of cluster.all) {
        const migration = (state, { term }) => {
          runs[i]++;
          cluster.silence(i, 3_000);
          state.totals.term = term;
        };
        await cluster.stop(i);
        const clock = { ...systemClock, now: () => systemClock.now() + 3_000 * runs[i] };
        await cluster.join(i, user({ version: 2, migrate: { 2: migration } }), { clock });
      }
      await sleep(40_000);
      const terms = await Promise.all(
        cluster.all.map(async (i) => (await cluster.at(i).read('all')).value.totals.term),
      );
      expect(terms).toEqual([expect.any(Number), terms[0], terms[0]]);
      expect(Math.max(...runs)).toBe(2);
    }));
});

it("the migrated state includes a command that was applied after the migration's trial run but before the version change", async () => {
  const migrate = { 2: (state) => void Object.assign(state, { mail: state.mail.toLowerCase() }) };
  const { stateMachine } = user({ version: 2, migrate }).create();
  const entry = { index: 5, term: 1, clusterTime: 0, wallTime: 0, version: 2, previousVersion: 1 };
  stateMachine.raftHooks.tryMigration(entry, '');
  await stateMachine.apply({ ...entry, index: 4, version: 1, command: { type: 'set', payload: 'Ann' } });
  await stateMachine.onVersionChange(entry);
  expect(stateMachine.query({ type: 'all' }).mail).toBe('ann');
});

it("a custom state machine's digest is recomputed after its own commands, but not after writes to the key-value map", () =>
  inVirtualTime(async () => {
    await using cluster = new DeployedCluster(1);
    const made = user().create();
    const digest = vi.spyOn(made.stateMachine, 'digest');
    await cluster.join(0, { ...user(), create: () => made });
    await cluster.at(0).apply('set', 'ann');
    digest.mockClear();
    const kv = new KvClient(cluster.nodes[0]);
    for (let count = 0; count < 300; count++) await kv.set('key', count);
    expect(digest).not.toHaveBeenCalled();
    await cluster.at(0).apply('set', 'bob');
    expect(digest).toHaveBeenCalledOnce();
  }));
