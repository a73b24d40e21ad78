import { X509Certificate } from 'node:crypto';
import { expect, it } from 'vitest';
import {
  accessControl,
  createAuthority,
  inspectCertificates,
  issueClientCertificate,
  renewCertificate,
  tokenAuthenticator,
} from '../../src/index.js';

const request = { action: 'GET /x', role: 'read', address: '127.0.0.1' };

it('the token of a user passes only where the server asks for users', () => {
  const authenticator = tokenAuthenticator({ tokens: [{ token: 't', name: 'a', role: 'user' }] });
  const access = accessControl({ authenticator, anonymousRole: 'admin' });
  expect(authenticator.authenticate('t')).toBeUndefined();
  expect(() => access.authorize({ ...request, token: 't' })).toThrow('may only use its keys');
  expect(access.authorize({ ...request, token: 't', allowsUsers: true })).toEqual({ name: 'a', role: 'user' });
});

it('the certificate of a user stays one when it is renewed, and never gets the role of anonymous callers', {
  tags: ['variant'],
}, async () => {
  const authority = await createAuthority({ keyBits: 2048 });
  const issued = await issueClientCertificate({ authority, name: 'a', role: 'user' });
  const { cert } = await renewCertificate({ authority, cert: issued.cert });
  const certificate = new X509Certificate(cert).toLegacyObject();
  const access = accessControl({ anonymousRole: 'admin' });
  expect(inspectCertificates(cert)[0]).toMatchObject({ user: 'a', role: undefined });
  expect(() => access.authorize({ ...request, certificate })).toThrow('may only use its keys');
  expect(access.authorize({ ...request, certificate, allowsUsers: true })).toEqual({ name: 'a', role: 'user' });
});
