import { KvStateMachine } from '@raft/kv';
import { stateMachineConformance } from '@raft/testing/state-machine';
import { describe, it } from 'vitest';
import { MapWithMachines } from '../../packages/node/src/machines/map-with-machines.ts';

const keys = ['a', 'a/b', 'b', 'zoë'];

function command(random) {
  const key = keys[Math.floor(random() * keys.length)];
  const choice = random();
  if (choice < 0.2) return { type: 'delete', key };
  const value = { count: Math.floor(random() * 5), tags: ['x'] };
  return choice < 0.4 ? { type: 'cas', key, expect: { version: 0 }, value } : { type: 'set', key, value };
}

describe.each([
  ['the map', () => new KvStateMachine()],
  ['the map with machines', () => new MapWithMachines({})],
])('%s', (_, create) => {
  stateMachineConformance({ create, command, queries: keys.map((key) => ({ type: 'get', key })) }, { describe, it });
});
