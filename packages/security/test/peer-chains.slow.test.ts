import { TLSSocket } from 'node:tls';
import { expect, it, onTestFinished, vi } from 'vitest';
import { guardedServer, needsChains, Pki } from './support/pki.js';

it('the call that leaks memory is made once for an unusual chain, which can still be revoked', async ({ skip }) => {
  await needsChains({ skip });
  const pki = new Pki();
  const leaking = vi.spyOn(TLSSocket.prototype, 'getPeerX509Certificate');
  onTestFinished(() => {
    leaking.mockRestore();
    pki.remove();
  });
  pki.issue('server', { subject: '/CN=server' });
  pki.issue('middle', { subject: '/CN=middle', isAuthority: true });
  for (const name of ['alice', 'bob']) pki.issue(name, { subject: `/CN=${name}`, issuer: 'middle' });
  pki.reissueExpired('expired', 'middle', 'root');
  const { files, resultOf } = await guardedServer(pki, { crlFile: pki.write('list', pki.list('root', [])) });

  expect(await resultOf('alice', 'middle')).toBe('valid');
  expect(leaking).not.toHaveBeenCalled();
  for (let i = 0; i < 3; i++) expect(await resultOf('alice', 'expired', 'middle')).toBe('valid');
  expect(leaking).toHaveBeenCalledOnce();

  pki.write('list', pki.list('root', []) + pki.list('middle', ['alice']));
  await files.reload();
  expect(await resultOf('bob', 'expired', 'middle')).toBe('valid');
  expect(await resultOf('alice', 'expired', 'middle')).toBe('CERT_REVOKED');
});
