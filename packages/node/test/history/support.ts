import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { defineStateMachine } from '@raft/state-machine';

export const patiently = { timeout: 30_000, interval: 100 };

export const filesIn = (directory: string, ending = '.history'): string[] =>
  readdirSync(directory)
    .filter((name) => name.endsWith(ending))
    .map((name) => join(directory, name));

export const bankOf = (fee = 0) =>
  defineStateMachine({
    initial: { balance: 0 },
    commands: {
      book(state, cents: number) {
        state.balance += cents - fee;
        return state.balance;
      },
    },
    queries: { balance: (state) => state.balance },
  });
