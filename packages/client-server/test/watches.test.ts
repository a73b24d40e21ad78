import { expect, it } from 'vitest';
import { Watches } from '../src/watches.js';

it.each(['cancel', 'cancelAll'])('%s frees all the slots of a watch with a large query', (close) => {
  const watches = new Watches({ watch: async function* () {} }, { limit: 20, open: 0 }, {});
  const query = { prefix: 'p'.repeat(30_000) };
  const open = (id) => watches.open(id, query, { from: 1, progressIntervalMs: 0, credit: 0 });
  for (let id = 1; id <= 30; id++) {
    open(id);
    watches[close](id);
  }
  expect(() => [1, 2, 3, 4, 5, 6].map(open)).toThrow('raise maxClientWatches');
});
