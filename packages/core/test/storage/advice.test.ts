import { expect, it } from 'vitest';
import { StoreErrors } from '../../src/storage/index.js';

it.each([
  ['/var/lib/raft', 'Check the disk'],
  ['redis://127.0.0.1:6379', 'Check the server'],
])('an unexpected error of a store at %s says: %s', (place, advice) => {
  expect(new StoreErrors({ store: 'a store', place }).failed(new Error('broken')).message).toContain(advice);
});
