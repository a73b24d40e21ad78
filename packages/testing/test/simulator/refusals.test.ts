import { RaftError } from '@raft/core';
import { expect, it } from 'vitest';
import { isExpectedRefusal } from '../../src/simulator/faults/membership.ts';

const hosts = { intact: { harm: null, wasHarmed: false }, wiped: { harm: 'wiped', wasHarmed: true } };
const isExpected = (code, nodeId) =>
  isExpectedRefusal({ host: (id) => hosts[id] }, new RaftError(code, 'refused', { details: { nodeId } }));

it('accepts an identity conflict only for a node that has lost its storage', () => {
  expect(isExpected('RAFT_IDENTITY_CONFLICT', 'wiped')).toBe(true);
  expect(isExpected('RAFT_IDENTITY_CONFLICT', 'intact')).toBe(false);
  expect(isExpected('RAFT_IDENTITY_CONFLICT', undefined)).toBe(false);
});

it('accepts a timeout, and no internal error', () => {
  expect([isExpected('RAFT_TIMEOUT', 'intact'), isExpected('RAFT_INTERNAL', 'wiped')]).toEqual([true, false]);
});
