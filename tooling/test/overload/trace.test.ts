import * as core from '@raft/core';
import { expect, it } from 'vitest';
import { hashOf, traceOf } from '../../write-path/trace.mjs';

it('a trace of the write path repeats exactly, and notices a changed limit', { tags: ['variant'] }, async () => {
  class Changed extends core.RaftNode {
    constructor(options) {
      super({ ...options, replicationBatchSize: 7 });
    }
  }
  const hash = hashOf(await traceOf(1, core));
  expect(hashOf(await traceOf(1, core))).toBe(hash);
  expect(hashOf(await traceOf(1, { ...core, RaftNode: Changed }))).not.toBe(hash);
});
