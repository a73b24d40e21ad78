import { defineStateMachine } from '@raft/state-machine';
import { expect } from 'vitest';

export const charging = (fee) =>
  defineStateMachine({
    initial: { fees: 0 },
    commands: {
      pay: (state) => void Object.assign(state, { fees: state.fees + fee }),
      reset: (state) => void Object.assign(state, { fees: 0 }),
    },
  });

export const findings = ({ nodes }) =>
  nodes.map((node) => node.health().checks.find(({ name }) => name === 'state-hashes')?.message);
export const differs = expect.stringMatching(/differ in the state machine 'seats', so/);
