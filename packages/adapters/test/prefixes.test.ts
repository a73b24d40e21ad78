import { expect, it } from 'vitest';
import { LoneMap } from '../../../tooling/vitest/lone-map.ts';
import { RaftRateLimitStore } from '../src/express-rate-limit.js';
import { RaftSessionStore } from '../src/express-session.js';

it.each([RaftSessionStore, RaftRateLimitStore])('a store refuses a prefix that begins longer ones', (Store) => {
  const { kv } = new LoneMap();
  expect(() => new Store(kv, { prefix: 'app1' })).toThrow(/ends in a separator.*starts empty/);
  expect(new Store(kv, { prefix: 'app1:' })).toBeInstanceOf(Store);
});
