import { buffer } from 'node:stream/consumers';
import { defineStateMachine } from '../../src/index.ts';

export const entry = (type, payload, version = 1) => ({
  index: 1,
  term: 1,
  clusterTime: 0,
  version,
  command: { type, payload },
});

/** A machine whose commands and queries are the functions that a test passes. */
export function machineOf(initial, definition = {}) {
  const machine = legacyMachineOf(initial, definition);
  machine.raiseEdition();
  return machine;
}

/** Like `machineOf`, in the first edition. */
export function legacyMachineOf(initial, definition = {}) {
  const run = (state, handler) => handler(state);
  const { stateMachine } = defineStateMachine({ initial, commands: { run }, queries: { run }, ...definition }).create();
  const machine = {
    apply: (handler, version = 1) => stateMachine.apply(entry('run', handler, version)),
    query: (handler) => stateMachine.query({ type: 'run', payload: handler }),
    state: () => machine.query((state) => state),
    digest: () => stateMachine.digest(),
    snapshot: async () => String(await buffer(stateMachine.snapshot())),
    /** Another member, which has restored a snapshot: by default, one of this member. */
    async restored(text = undefined) {
      const other = machineOf({}, definition);
      await other.stateMachine.restore([Buffer.from(text ?? (await machine.snapshot()))]);
      return other;
    },
    raiseEdition: () => void stateMachine.raftHooks.editions.raise('', 2),
    stateMachine,
  };
  return machine;
}
