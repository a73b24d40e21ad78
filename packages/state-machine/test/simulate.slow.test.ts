import { simulate, stateMachineConformance } from '@raft/testing/state-machine';
import { describe, expect, it } from 'vitest';
import { defineStateMachine } from '../src/index.ts';

/** `noteOf` makes the value of each timer's step. */
function remindersWith(noteOf, onRemind = () => {}) {
  const definition = defineStateMachine({
    initial: { pending: new Map(), sent: 0 },
    commands: {
      set({ pending }, { key, ms }, { index }, tx) {
        tx.require({ key: 'paused', exists: false });
        pending.set(key, index);
        tx.after(ms, 'remind', { key, index }, { key });
        tx.after(20, 'tick', undefined, { key: 'tick' });
      },
      remind(state, { key, index }, _entry, tx) {
        onRemind(state.pending.get(key) === index);
        tx.add({ type: 'push', queue: 'mail', value: noteOf(key) });
        state.pending.delete(key);
        state.sent++;
      },
      tick: (_state, _payload, _entry, tx) => tx.after(20, 'tick', undefined, { key: 'tick' }),
    },
    queries: { state: (state) => state },
  });
  const command = (random) => ({
    type: 'set',
    payload: { key: `k${Math.floor(random() * 20)}`, ms: Math.floor(random() * 2_000) },
  });
  const create = () => definition.create().stateMachine;
  return { create, command, queries: [{ type: 'state' }], codec: definition.create().codec };
}

const run = ({ create, codec, ...workload }, seeds) =>
  simulate({ stateMachine: create, codec, workload, seeds, durationMs: 20_000 });

it('a definition with steps and timers passes, also with a timer that never ends', async () => {
  const werePending = [];
  const reminders = remindersWith(String, (wasPending) => werePending.push(wasPending));
  const { failures, crashes } = await run(reminders, 3);
  expect(failures).toEqual([]);
  expect(crashes).toBeGreaterThan(0);
  expect(new Set(werePending)).toEqual(new Set([true]));
}, 120_000);

it('a step that is not deterministic is found, although the states are equal', async () => {
  const { failures } = await run(remindersWith(Math.random), 1);
  expect(failures).toMatchObject([{ invariant: expect.stringMatching(/state machine safety|snapshot and restore/) }]);
}, 120_000);

stateMachineConformance(remindersWith(String), { describe, it });
