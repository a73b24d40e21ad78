import { expect, it } from 'vitest';
import { keysOf } from '../src/transport/keys.js';

const [key] = keysOf({ clusterSecret: 'a secret of all members', previousClusterSecrets: [] });

it('every release derives the same key and id from a secret', () => {
  expect([key.id, key.psk.toString('hex')]).toEqual([
    'WNbNxWJEJf-V',
    '3989422c84198723ec49069f92351cdfd66509214b55893390e812ca4a13ec61',
  ]);
});

it('the id, which crosses the network in plain text, is no part of the key', () => {
  expect(key.psk.includes(Buffer.from(key.id, 'base64url'))).toBe(false);
});
