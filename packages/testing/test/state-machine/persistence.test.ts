import { json } from 'node:stream/consumers';
import { CommandRejected } from '@raft/core';
import { describe, expect, it } from 'vitest';
import { stateMachineConformance } from '../../src/state-machine/index.js';

/** Commits every seventh command, so its `lastApplied` lags after a crash. */
class Account {
  constructor(readonly file = { text: '{"index":0,"count":0,"balance":0,"results":{}}' }) {
    this.state = JSON.parse(file.text);
  }
  commit() {
    this.file.text = JSON.stringify(this.state);
  }
  apply({ index, command }) {
    const { state } = this;
    const balance = state.balance + command;
    Object.assign(state, { index }, balance >= 0 && { balance });
    state.results[index] = balance;
    if (++state.count % 7 === 0) this.commit();
    return Account.prototype.resultAt.call(this, index).value;
  }
  query() {
    return this.state.balance;
  }
  lastApplied() {
    return this.state.index;
  }
  resultAt(index) {
    const value = this.state.results[index];
    if (value < 0) throw new CommandRejected('overdrawn', value);
    return { value };
  }
  persistThrough(index) {
    this.state.index = index;
    this.commit();
    return { bytes: this.file.text.length };
  }
  async *snapshot() {
    yield Buffer.from(JSON.stringify(this.state));
  }
  async restore(chunks, { index }) {
    this.state = { ...(await json(chunks)), index };
    this.commit();
  }
}

const subjectWith = (methods = {}) => ({
  create: () => Object.assign(new Account(), methods),
  reopen: ({ file }) => Object.assign(new Account(file), methods),
  command: (random) => Math.floor(random() * 100) - 55,
  queries: [null],
});

stateMachineConformance(subjectWith(), { describe, it });
stateMachineConformance(subjectWith({ resultAt: undefined, persistThrough: undefined }), { describe, it });

it.each([
  ['lastApplied', 'is ahead', ({ state }) => state.index + 1, 'must be a number from 0 to'],
  ['lastApplied', 'is behind', ({ state }) => Math.max(0, state.index - 1), 'the state is not that of this entry'],
  ['lastApplied', 'counts commands', ({ state }) => state.count, 'the state is not that of this entry'],
  ['resultAt', 'gives the latest result', ({ state }) => ({ value: state.balance }), 'resultAt('],
  ['resultAt', 'returns rejections', ({ state }, index) => ({ value: state.results[index] }), 'refused'],
  ['commit', 'stores nothing', () => {}, 'resultAt cannot be checked'],
  ['resultAt', 'knows nothing', () => undefined, 'has forgotten'],
  ['persistThrough', 'ignores the index', (self) => self.commit() ?? { bytes: 1 }, 'after persistThrough(2):'],
  [
    'persistThrough',
    'does not commit',
    ({ state }, index) => Object.assign(state, { index, bytes: 1 }),
    'and a restart',
  ],
  ['persistThrough', 'gives no size', () => {}, 'must return { bytes }'],
  ['restore', 'does not commit', async ({ state }, chunks) => Object.assign(state, await json(chunks)), 'restart'],
])('the kit finds a %s that %s', async (method, _, wrong, message) => {
  const cases = [];
  const subject = subjectWith({
    [method](argument) {
      return wrong(this, argument);
    },
  });
  stateMachineConformance(subject, { describe: (_, define) => define(), it: (_, run) => cases.push(run) });
  const errors = [];
  for (const run of cases) await run().catch((error) => errors.push(error.message));
  expect(errors.join('\n')).toContain(message);
});
