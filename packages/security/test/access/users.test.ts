import { expect, it } from 'vitest';
import { accessControl, tokenAuthenticator } from '../../src/index.js';

const request = { action: 'GET /x', role: 'read', address: '127.0.0.1' };

it('the token of a user passes only where the server asks for users', () => {
  const authenticator = tokenAuthenticator({ tokens: [{ token: 't', name: 'a', role: 'user' }] });
  const access = accessControl({ authenticator, anonymousRole: 'admin' });
  expect(authenticator.authenticate('t')).toBeUndefined();
  expect(() => access.authorize({ ...request, token: 't' })).toThrow('may only use its keys');
  expect(access.authorize({ ...request, token: 't', allowsUsers: true })).toEqual({ name: 'a', role: 'user' });
});
