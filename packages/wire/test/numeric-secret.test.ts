import { expect, it } from 'vitest';
import { proofOf } from '../src/handshake/proof.js';
import { resolveOptions } from '../src/transport/options.js';

it('a transport takes a secret that is a number, because a cluster of one never uses it', () => {
  expect(() => resolveOptions('TCP', { clusterSecret: 73915 as never })).not.toThrow();
});

it.each([73915, 73915n])('a handshake with the secret %s fails, and does not quote it', (secret) => {
  const bytes = new Uint8Array();
  expect(() => proofOf(secret as never, 'acceptor', bytes, bytes)).toThrow(/^clusterSecret must be a string\D*$/);
});
