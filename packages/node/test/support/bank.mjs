import { defineStateMachine } from '../../../state-machine/dist/index.js';

export default defineStateMachine({
  module: import.meta.url,
  initial: { balance: 0n },
  commands: {
    book(state, cents) {
      state.balance += cents;
      return state.balance;
    },
  },
  queries: { balance: ({ balance }) => balance },
});
