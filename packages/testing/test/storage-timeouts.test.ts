import { memoryStorage } from '@raft/core';
import { storageConformance } from '@raft/testing/storage';
import { expect, it, vi } from 'vitest';
import { withStore } from '../src/storage/fixture.js';

it("a store gets its whole timeoutMs for one call, and the runner's timeout allows for several", async () => {
  const subject = { name: 'slow', setup: memoryStorage, storage: (store) => store, teardown() {}, timeoutMs: 5_000 };
  await withStore(subject, async ({ patienceMs }) => expect(patienceMs).toBe(5_000));
  const define = vi.fn();
  storageConformance(subject, { describe: (_, group) => group(), it: define });
  expect(define).toHaveBeenCalledWith(expect.stringContaining('over 10,000 pairs'), expect.any(Function), 40_000);
});
