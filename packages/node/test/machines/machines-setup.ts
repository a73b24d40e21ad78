import { defineStateMachine } from '@raft/state-machine';

function book(state, cents) {
  state.balance += cents;
  if (state.balance < 0n) throw new Error('overdrawn');
  return state.balance;
}
const first = { initial: { balance: 0n }, commands: { book }, queries: { balance: ({ balance }) => balance } };
export const bank = defineStateMachine(first);
export const bankWithBonus = defineStateMachine({
  ...first,
  commands: { book, double: (state) => book(state, state.balance) },
  version: 2,
  since: { double: 2 },
  migrate: { 2: (state) => void book(state, 100n) },
});
