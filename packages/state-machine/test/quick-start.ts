// bank.ts
import { defineStateMachine } from '@raft/state-machine';

export const bank = defineStateMachine({
  module: import.meta.url, // In CommonJS: __filename
  initial: { balance: 0n },
  commands: { book: (state, cents: bigint) => (state.balance += cents) },
  queries: { balance: (state) => state.balance },
});
