import { tuningEntries } from '@raft/base/internal';
import { expect, it } from 'vitest';
import { configReference } from '../src/reference.js';
import { tuningKeys } from '../src/schema/tuning-keys.js';

it('a group describes the key of every tuning option, and the key is live if the option is', () => {
  const live = new Map(configReference().flatMap(({ keys }) => keys.map((key) => [key.path, key.live])));
  const options = tuningEntries.map(([, option]) => option).filter(({ key }) => key !== undefined);
  expect(options.length).toBeGreaterThan(50);
  for (const option of options) expect(live.get(option.key), option.key).toBe(option.live === true);
});

it('a description of a key that no option has is rejected', () => {
  expect(() => tuningKeys('raft', { heartbeat: 'A mistake.' })).toThrow('no tuning option has the key raft.heartbeat');
});
