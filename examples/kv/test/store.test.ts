import { CommandRejected } from '@raft/core';
import { stateMachineConformance } from '@raft/testing/state-machine';
import { describe, expect, it } from 'vitest';
import { Store } from '../src/store.ts';

const keys = ['a', '__proto__', 'line\u2028break', '\ud800'];

stateMachineConformance(
  {
    create: () => new Store(),
    command: (random) => ({
      op: ['set', 'set', 'delete', 'unknown'][Math.floor(random() * 4)],
      key: keys[Math.floor(random() * keys.length)],
      value: `ü${random()}`,
    }),
    queries: keys,
  },
  { describe, it },
);

it.each([
  [null],
  ['set'],
  [[]],
  [{ op: 'add', key: 'a', value: 'b' }],
  [{ op: 'set', key: '', value: 'b' }],
  [{ op: 'set', key: 'a'.repeat(257), value: 'b' }],
  [{ op: 'set', key: 'a' }],
  [{ op: 'set', key: 'a', value: 'b'.repeat(4_097) }],
  [{ op: 'delete', key: ['a'] }],
])('rejects malformed command %# before the log, and also if it is in the log', (command) => {
  const store = new Store();
  expect(() => store.validate(command)).toThrow(CommandRejected);
  expect(() => store.apply({ command })).toThrow(CommandRejected);
  expect(store.query('a')).toBeNull();
});

it('a full store takes no new key until one is deleted', () => {
  const store = new Store();
  const set = (key) => store.apply({ command: { op: 'set', key, value: 'v' } });
  for (let i = 0; i < 10_000; i++) set(`k${i}`);
  expect(() => set('new')).toThrow(CommandRejected);
  set('k0');
  store.apply({ command: { op: 'delete', key: 'k0' } });
  set('new');
  expect(store.query('new')).toBe('v');
});
