import { RaftError } from '@raft/core';
import { expect, it } from 'vitest';
import { isOverload } from '../../src/client/retry-delays.ts';

it('an overload counts as having had no effect only if its outcome is known, because the command is then sent again', () => {
  expect(isOverload(new RaftError('RAFT_OVERLOADED', 'busy'))).toBe(true);
  expect(isOverload(new RaftError('RAFT_OVERLOADED', 'busy', { indeterminate: true }))).toBe(false);
  expect(isOverload(new RaftError('RAFT_TIMEOUT', 'late', { retryable: true }))).toBe(false);
});
