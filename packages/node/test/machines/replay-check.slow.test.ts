import { CommandRejected, systemClock } from '@raft/core';
import { defineStateMachine } from '@raft/state-machine';
import { describe, expect, it } from 'vitest';
import { inVirtualTime, sleep } from '../pairs/world.ts';
import { DeployedCluster } from '../support/deployed-cluster.ts';

const add = (state, amount) => {
  state.sum += amount;
};
const positive = (state, amount) => {
  if (amount < 0) throw new Error('negative');
  add(state, amount);
};
const dated = (state, amount) => [add(state, amount), Date.now()];
/** Has the results of `add`, and another state after the amount 7. */
const skipping = (state, amount) => add(state, amount === 7 ? 0 : amount);

/** `methodsOf` replaces methods of each instance. */
function till(handler, methodsOf = (_original) => ({})) {
  const definition = defineStateMachine({
    initial: { sum: 0 },
    commands: { add: handler },
    queries: { sum: (state) => state.sum },
  });
  const create = () => {
    const made = definition.create();
    const machine = made.stateMachine;
    Object.assign(
      machine,
      methodsOf({ digest: machine.digest.bind(machine), snapshot: machine.snapshot.bind(machine) }),
    );
    return made;
  };
  return { ...definition, create };
}

/** A release whose digest takes 50 ms on the node's clock, and the options with that clock. */
function slow(handler) {
  let spentMs = 0;
  const clock = Object.create(systemClock, { now: { value: () => systemClock.now() + spentMs } });
  const methodsOf = (original) => ({
    digest() {
      spentMs += 50;
      return original.digest();
    },
  });
  return [till(handler, methodsOf), { clock }];
}

describe.each(['machines', 'stateMachine'])('a replay with %s', (form) => {
  const on =
    (steps, size = 1) =>
    () =>
      inVirtualTime(async () => {
        await using cluster = new DeployedCluster(size, form);
        const send = (amount, sequence) =>
          cluster.at(0).apply('add', amount, sequence && { session: { id: 'client', sequence } });
        const sum = async (i = 0) => (await cluster.at(i).read('sum')).value;
        const restart = async (definition, options) => {
          await sleep(40);
          await cluster.kill(0);
          await cluster.join(0, definition, options);
          return sum();
        };
        await steps({ cluster, send, sum, restart });
      });

  it.each([
    ['a new result', add, dated],
    ['the time in a result', dated, dated],
    ['a new rejection of a command that changed nothing', add, (state, amount) => positive(state, amount || -1)],
  ])(
    'succeeds if the state is the same despite %s, and a retry of the affected command fails because its result was lost',
    (_, before, after) =>
      on(async ({ cluster, send, restart }) => {
        await cluster.join(0, till(before));
        await send(5, 1);
        await send(0, 2);
        expect(await restart(till(after))).toBe(5);
        await expect(send(0, 2)).rejects.toThrow(/was applied as entry \d+, but its result was lost/);
      })(),
  );

  it(
    'succeeds if changed code reaches the same final state through different intermediate states',
    on(async ({ cluster, send, restart }) => {
      await cluster.join(0, till(add));
      for (const amount of [7, -7]) await send(amount);
      expect(await restart(till((state, amount) => add(state, 2 * amount)))).toBe(0);
    }),
  );

  it(
    'keeps a rejected command rejected, even if new code would accept it and the caller retries',
    on(async ({ cluster, send, restart }) => {
      await cluster.join(0, till(positive));
      const first = await send(5, 1);
      await expect(send(-1, 2)).rejects.toThrow('negative');
      await restart(till(positive));
      await expect(send(-1, 2)).rejects.toThrow('negative');
      expect(await restart(till(add))).toBe(5);
      await expect(send(-1, 2)).rejects.toMatchObject({ code: 'RAFT_COMMAND_REJECTED' });
      expect(await send(5, 1)).toEqual(first);
      await send(-1, 3);
      expect(await restart(till(add))).toBe(4);
    }),
  );

  it(
    'keeps a rejected command rejected on a member that had missed it',
    on(async ({ cluster, send, sum }) => {
      await cluster.joinAll(till(positive));
      await send(5);
      await cluster.kill(2);
      await sleep(3_000);
      await expect(send(-1)).rejects.toThrow('negative');
      await sleep(400);
      for (const i of [0, 1]) await cluster.kill(i);
      await cluster.joinAll(till(add));
      expect(await sum(2)).toBe(5);
    }, 3),
  );

  it(
    'fails if new code changes the state for a command that the old code rejected, and succeeds if it changes nothing',
    on(async ({ cluster, send, restart }) => {
      const asClass = (handler) => till(handler, () => ({ raftHooks: undefined }));
      await cluster.join(
        0,
        asClass(() => {
          throw new CommandRejected('closed');
        }),
      );
      await expect(send(7, 1)).rejects.toThrow('closed');
      await expect(restart(asClass(add))).rejects.toThrow('was rejected, and now succeeds');
      expect(await restart(asClass(skipping))).toBe(0);
      await expect(send(7, 1)).rejects.toMatchObject({ code: 'RAFT_COMMAND_REJECTED' });
    }),
  );

  it(
    'is checked by comparing command results if the new code has no digest',
    on(async ({ cluster, send, restart }) => {
      await cluster.join(0, till(add));
      await send(5);
      await expect(restart(till(dated, () => ({ digest: undefined })))).rejects.toThrow('another result');
    }),
  );

  it(
    'is checked to the end of a long log',
    on(async ({ cluster, send, restart }) => {
      const options = { snapshotThreshold: 0 };
      await cluster.join(0, till(add), options);
      for (let count = 0; count < 1_100; count++) await send(1).then(() => sleep(20));
      await send(7);
      await expect(restart(till(skipping), options)).rejects.toThrow('another state');
      expect(await restart(till(dated), options)).toBe(1_107);
    }),
    60_000,
  );

  it.each(['kill', 'stop'])(
    'does not let changed code alter the effect of a command that was applied while a snapshot was being written, after a %s',
    (how) =>
      on(async ({ cluster, send, restart }) => {
        const lasting = (original) => ({
          async *snapshot() {
            yield* original.snapshot();
            await sleep(500);
          },
        });
        await cluster.join(0, till(positive, lasting));
        await send(1);
        const taken = cluster.nodes[0].snapshot();
        await sleep(100);
        await expect(send(-1)).rejects.toThrow('negative');
        await send(7);
        if (how === 'stop') {
          await Promise.all([taken, cluster.stop(0)]);
          expect(await restart(till(skipping))).toBe(8);
          return;
        }
        await taken;
        // Its record removes those that the snapshot covers.
        await send(2);
        await expect(restart(till(skipping))).rejects.toThrow('another state');
        expect(await restart(till(add))).toBe(10);
      })(),
  );

  it(
    "fails if changed code reaches a different final state, even if the state machine's digest is slow to compute",
    on(async ({ cluster, send, restart }) => {
      const [release, options] = slow(add);
      await cluster.join(0, release, { ...options, snapshotThreshold: 0 });
      for (const amount of [1, 2, 7]) await send(amount).then(() => sleep(2_000));
      await expect(restart(...slow(skipping))).rejects.toThrow('another state');
      expect(await restart(...slow(dated))).toBe(10);
    }),
  );

  it(
    'fails if a command after the last stored digest gives a different result, unless earlier results also differed with an equal state',
    on(async ({ cluster, send, restart }) => {
      await cluster.join(0, ...slow(add));
      for (const amount of [1, 7]) await send(amount);
      const changed = (state, amount) => (amount === 7 ? 'skipped' : add(state, amount));
      await expect(restart(till(changed))).rejects.toThrow('another result');
      expect(await restart(till(dated))).toBe(8);
    }),
  );
});
