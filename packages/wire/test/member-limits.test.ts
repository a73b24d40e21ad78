import { expect, it } from 'vitest';
import { checkMember } from '../../core/src/log/member-checks.js';
import { wireLimits } from '../src/limits.js';

const text = (length) => 'x'.repeat(length);

it.each([
  ['addressLength', (n) => ({ address: text(n) })],
  ['metadataEntries', (n) => ({ metadata: Object.fromEntries(Array.from({ length: n }, (_, i) => [i, ''])) })],
  ['metadataKeyLength', (n) => ({ metadata: { [text(n)]: '' } })],
  ['metadataValueLength', (n) => ({ metadata: { key: text(n) } })],
])('a node accepts a member exactly up to %s', (name, fieldsOf) => {
  const check = (n) => () => checkMember({ id: 'a', address: 'host', port: 1, ...fieldsOf(n) });
  expect(check(wireLimits[name])).not.toThrow();
  expect(check(wireLimits[name] + 1)).toThrow(/cannot be a member/);
});
