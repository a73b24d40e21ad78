import { CommandRejected, RaftNode } from '@raft/core';
import { KvClient } from '@raft/kv';
import { defineStateMachine } from '@raft/state-machine';
import { describe, expect, it } from 'vitest';
import { recordingLogger } from '../../../../tooling/vitest/member-setting.ts';
import { inVirtualTime, sleep } from '../pairs/world.ts';
import { DeployedCluster } from '../support/deployed-cluster.ts';

const reserve = (state, seat) => state.taken.push(seat);
const cancel = (state, seat) => void state.taken.splice(state.taken.indexOf(seat), 1);
const block = (state, seat) => state.takn.push(seat);
const seats = (commands = {}, more = {}) =>
  defineStateMachine({
    initial: { taken: [] },
    commands: { reserve, block, ...commands },
    queries: { all: (state) => state.taken },
    ...more,
  });
const shouting = seats({ reserve: (state, seat) => reserve(state, `${seat}!`) });

/** The definition, with some methods of its instances replaced. */
const withMethods = (definition, methods) => ({
  ...definition,
  create() {
    const made = definition.create();
    Object.assign(made.stateMachine, methods);
    return made;
  },
});

describe.each(['machines', 'stateMachine'])('with %s', (form) => {
  const on = (size, steps) => () =>
    inVirtualTime(async () => {
      await using cluster = new DeployedCluster(size, form);
      await cluster.joinAll(seats());
      await sleep(1_500);
      for (const seat of ['1A', '13A']) await cluster.at(0).apply('reserve', seat);
      await expect(cluster.at(0).apply('block', '9Z')).rejects.toMatchObject({ code: 'RAFT_COMMAND_REJECTED' });
      await sleep(40);
      await steps(cluster, async (i = 0) => (await cluster.at(i).read('all')).value);
    });

  const closed = (state, seat) => {
    if (seat === '13A') throw new Error('row 13 is closed');
    return reserve(state, seat);
  };
  const changes = [
    [seats({ reserve: closed }), /the command 'reserve' in entry \d+ succeeded, and now fails \(row 13 is closed\)/],
    [seats({ reserve: (state, seat) => -reserve(state, [seat]) }), /'reserve' in entry \d+ now gives another result/],
    [shouting, /the command 'reserve' in entry \d+ now leaves another state/],
    [seats({}, { commands: { block } }), /the command 'reserve' in entry \d+ succeeded, and now fails/],
  ];

  it.each(changes)(
    'after a graceful stop, a member starts with changed command handlers and keeps its earlier state (%#)',
    (changed) =>
      on(1, async (cluster, taken) => {
        await cluster.stop(0);
        await cluster.join(0, changed);
        expect(await taken()).toEqual(['1A', '13A']);
      })(),
  );

  it.each(changes)('changed code is refused after a crash, and the previous code still starts (%#)', (changed, why) =>
    on(1, async (cluster, taken) => {
      await cluster.kill(0);
      // Even a node that takes a snapshot after every entry must not keep the wrong state.
      for (const options of [{}, { snapshotThreshold: 1, snapshotMinBytes: 0 }]) {
        const { code, message } = await cluster.start(0, changed, options).catch((error) => error);
        expect(code).toBe('RAFT_STATE_MACHINE_FAILED');
        for (const part of ["the state machine 'seats'", why, 'start the previous code']) expect(message).toMatch(part);
      }
      await cluster.join(0, seats());
      expect(await taken()).toEqual(['1A', '13A']);
    })(),
  );

  it(
    'after a crash, a member starts with changed code if replaying the log gives the same state as before',
    on(1, async (cluster, taken) => {
      await cluster.kill(0);
      await cluster.join(0, seats({ cancel, block: () => reserve(undefined) }));
      expect(await taken()).toEqual(['1A', '13A']);
    }),
  );

  it(
    'checkReplay: false lets changed code replay the log to a different state, and the next start passes with the check on',
    on(1, async (cluster, taken) => {
      for (const checkReplay of [false, true]) {
        await cluster.kill(0);
        await cluster.join(0, shouting, { checkReplay });
        expect(await taken()).toEqual(['1A!', '13A!']);
      }
    }),
  );

  it(
    'a replay that throws a ReferenceError fails the start, even if the log has no recorded results',
    on(1, async (cluster, taken) => {
      await cluster.kill(0);
      // Leaves the log as an earlier release does.
      await cluster.join(0, seats(), { checkReplay: false });
      await cluster.kill(0);
      const missing = seats({
        reserve: (state, seat) => (seat === '13A' ? new Function('return Money')() : reserve(state, seat)),
      });
      for (let attempt = 0; attempt < 2; attempt++) {
        await expect(cluster.join(0, missing)).rejects.toThrow(/'reserve' in entry \d+ fails with a ReferenceError/);
      }
      await cluster.join(0, seats());
      expect(await taken()).toEqual(['1A', '13A']);
      await sleep(200);
      await cluster.kill(0);
      await expect(cluster.join(0, shouting)).rejects.toThrow('another state');
    }),
  );

  it.each([
    ['never starts', () => new Promise(() => {})],
    ['never ends', () => ({ [Symbol.asyncIterator]: () => ({ next: () => new Promise(() => {}) }) })],
  ])('stop returns within its timeout if the final snapshot %s', (_, snapshot) =>
    on(1, async (cluster, taken) => {
      const logger = recordingLogger();
      await cluster.kill(0);
      await cluster.join(0, withMethods(seats(), { snapshot }), { logger });
      const startedAt = Date.now();
      await cluster.nodes[0].stop({ timeoutMs: 2_000 });
      expect(Date.now() - startedAt).toBeLessThanOrEqual(2_100);
      expect(logger.warnings.join()).toContain('without a last snapshot');
      await expect(cluster.join(0, shouting)).rejects.toThrow('another state');
      await cluster.join(0, seats());
      expect(await taken()).toEqual(['1A', '13A']);
    })(),
  );

  it(
    'the last member to stop keeps its state for changed code, even if a command was still waiting for a quorum',
    on(3, async (cluster, taken) => {
      for (const i of [1, 2]) await cluster.stop(i);
      const waiting = cluster
        .at(0)
        .apply('block', '9Y')
        .catch(() => {});
      await cluster.stop(0);
      await waiting;
      await cluster.joinAll(shouting);
      expect(await taken()).toEqual(['1A', '13A']);
    }),
  );

  it(
    'a member that missed a command before a deploy gets the state that the old code produced, instead of running the new code on it',
    on(3, async (cluster, taken) => {
      await cluster.stop(2);
      await sleep(3_000);
      await cluster.at(0).apply('reserve', '2B');
      await sleep(40);
      await Promise.all([0, 1].map((i) => cluster.stop(i)));
      await cluster.joinAll(shouting);
      expect(await taken(2)).toEqual(['1A', '13A', '2B']);
    }),
  );

  it(
    'a new command without a since version is rejected until every member has it, even one that is down',
    on(3, async (cluster, taken) => {
      const isHeldBy = (members) =>
        expect(cluster.at(0).apply('cancel', '1A')).rejects.toMatchObject({
          code: 'RAFT_UNSUPPORTED_VERSION',
          message: expect.stringContaining("the command 'cancel' of the state machine 'seats'"),
          details: { members },
        });
      const deploy = (i) => cluster.stop(i).then(() => cluster.join(i, seats({ cancel })));
      await deploy(0);
      await isHeldBy(['b', 'c']);
      await deploy(1);
      await cluster.stop(2);
      await deploy(0);
      await isHeldBy(['c']);
      await cluster.at(0).apply('reserve', '2B');
      await deploy(2);
      await cluster.at(0).apply('cancel', '1A');
      for (const i of cluster.all) expect(await taken(i)).toEqual(['13A', '2B']);
    }),
  );

  it(
    'a member that is rolled back to older code fails to start if it must apply a command that the older code does not define',
    on(3, async (cluster, taken) => {
      await Promise.all(cluster.all.map((i) => cluster.stop(i)));
      await cluster.joinAll(seats({ cancel }));
      await cluster.stop(2);
      await sleep(3_000);
      await cluster.at(0).apply('cancel', '1A');
      await expect(cluster.join(2, seats())).rejects.toThrow(
        /'cancel' of the state machine 'seats', which this node's.*first stop sending the command/,
      );
      await cluster.join(2, seats({ cancel }));
      expect(await taken(2)).toEqual(['13A']);
    }),
  );

  it(
    'a member that diverges because of a changed handler stops with an explanation, and recovers with the previous code',
    on(3, async (cluster, taken) => {
      await cluster.stop(2);
      await cluster.join(2, shouting);
      await cluster.at(0).apply('reserve', '2B');
      await sleep(40);
      // The member must recover with the previous code even if a snapshot contains the diverged state.
      await cluster.nodes[2].snapshot();
      const { message } = await cluster.nodes[2].closed.catch((error) => error);
      expect(message).toMatch(/in the state machine 'seats'\. Most likely a deploy.*Keep a, b running/);
      await cluster.at(0).apply('reserve', '3C');
      for (let start = 0; start < 2; start++) {
        await cluster.join(2, seats());
        expect(await taken(2)).toEqual(['1A', '13A', '2B', '3C']);
        await cluster.stop(2);
      }
      // With member 0 stopped, the cluster has a majority only if the recovered member votes again.
      await cluster.stop(0);
      await cluster.join(2, seats());
    }),
  );

  it(
    'a member that catches up with a changed handler does not finish its start',
    on(3, async (cluster) => {
      await cluster.stop(2);
      await sleep(3_000);
      await cluster.at(0).apply('reserve', '2B');
      await expect(cluster.join(2, shouting)).rejects.toThrow('Most likely a deploy');
    }),
  );
});

describe('beside the map', () => {
  const on = (size, steps) => () =>
    inVirtualTime(async () => {
      await using cluster = new DeployedCluster(size);
      await steps(cluster);
    });
  const migrating = seats({}, { version: 2, migrate: { 2: (state) => void state.taken.push('crew') } });

  it.each([
    [undefined, []],
    [seats(), []],
    [migrating, ['crew']],
  ])(
    'a state machine that has never received a command causes no snapshot at a stop, and can be removed in a later deploy (%#)',
    (definition, initial) =>
      on(1, async (cluster) => {
        await cluster.join(0, definition);
        await sleep(2_000);
        await new KvClient(cluster.nodes[0]).set('key', 1);
        if (definition) expect((await cluster.at(0).read('all')).value).toEqual(initial);
        await cluster.stop(0);
        const [storage] = cluster.storages;
        expect((await RaftNode.inspect(storage)).snapshot).toBeNull();
        await storage.open();
        expect(await storage.getRange(Buffer.from('w'), Buffer.from('y'))).toEqual([]);
        await storage.close();
        await cluster.join(0, definition);
        await cluster.nodes[0].snapshot();
        await cluster.stop(0);
        await cluster.join(0, undefined);
        expect((await new KvClient(cluster.nodes[0]).get('key')).value).toBe(1);
      })(),
  );

  it(
    'a new state machine is migrated exactly once on every member, even if a query precedes its first command and one member is down',
    on(3, async (cluster) => {
      await cluster.joinAll(migrating);
      await sleep(2_000);
      await cluster.at(1).read('all');
      await cluster.kill(2);
      await sleep(3_000);
      await cluster.at(1).apply('reserve', '1A');
      await cluster.join(2, migrating);
      for (const i of cluster.all) expect((await cluster.at(i).read('all')).value).toEqual(['crew', '1A']);
    }),
  );

  it(
    'a class that lists its commands never receives an unlisted command',
    on(1, async (cluster) => {
      const validate = () => {};
      const apply = () => Promise.reject(new CommandRejected('unexpected'));
      await cluster.join(0, withMethods(seats(), { validate, apply, commandTypes: ['reserve'] }));
      await expect(cluster.at(0).apply('block')).rejects.toThrow('must be one of: reserve');
    }),
  );
});
