import { once } from 'node:events';
import { connect } from 'node:net';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest';
import { chainViews, hideChains } from '../../../tooling/vitest/hidden-chains.ts';
import { guardedServer, Pki } from './support/pki.js';

const pki = new Pki();

beforeAll(() => {
  pki.root('other');
  pki.issue('ours', { subject: '/CN=ours', isAuthority: true });
  pki.issue('sibling', { subject: '/CN=sibling', isAuthority: true });
  pki.issue('foreign', { subject: '/CN=foreign', isAuthority: true, issuer: 'other' });
  for (const [name, issuer] of Object.entries({ server: 'ours', alice: 'ours', bob: 'sibling', carol: 'foreign' })) {
    pki.issue(name, { subject: `/CN=${name}`, issuer, days: 2 });
  }
  pki.write('server.crt', pki.text('server.crt', 'ours.crt'));
});
afterAll(() => pki.remove());
beforeEach(() => void vi.useFakeTimers({ toFake: ['Date', 'performance', 'setTimeout', 'clearTimeout'] }));
afterEach(() => void vi.useRealTimers());

/** A server that trusts both roots and follows its files. Its session tickets outlast a change. */
async function start(options = {}, connection = {}) {
  const caFile = pki.write('ca', pki.text('root.crt', 'other.crt'));
  const guarded = await guardedServer(pki, { caFile, ...options }, connection);
  const { files, server } = guarded;
  files.onChange(() => server.setSecureContext({ ...files.current, ticketKeys: server.getTicketKeys() }));
  async function change(file: string, text: string): Promise<void> {
    pki.write(file, text);
    await files.reload();
    vi.advanceTimersByTime(3_000);
  }
  return { ...guarded, change };
}

describe('a certificate whose chain is hidden', () => {
  beforeEach(hideChains);

  it('keeps its connection when an authority is added, and needs a new handshake when one is removed', async () => {
    const { open, resultOf, change, lines } = await start();
    const all = [await open('alice', 'ours'), await open('bob', 'sibling'), await open('carol', 'foreign')];
    const states = () => all.map(({ socket, result }) => (socket.destroyed ? 'closed' : result));
    await change('ca', pki.text('other.crt', 'ours.crt', 'root.crt'));
    expect(states()).toEqual(['valid', 'valid', 'valid']);
    await change('ca', pki.text('root.crt'));
    all.push(await open('bob', 'sibling'));
    vi.advanceTimersByTime(5_000);
    expect(states()).toEqual(['valid', 'closed', 'closed', 'valid']);
    expect(await resultOf('carol', 'foreign')).not.toBe('valid');
    expect(lines.filter((line) => !line.startsWith('info'))).toEqual([]);
  });

  it('is rejected by a server that still has the removed authority', async () => {
    const caFile = pki.write('ca', pki.text('root.crt', 'other.crt'));
    const { resultOf, files } = await guardedServer(pki, { caFile });
    pki.write('ca', pki.text('root.crt'));
    await files.reload();
    expect(await resultOf('carol', 'foreign')).toBe('CERT_UNTRUSTED');
  });

  it.each([
    ['an array', () => [pki.text('ours.crt'), Buffer.from(pki.text('root.crt'))], 'valid'],
    ['a part of the file', () => `# The root\n${pki.text('root.crt')}`, 'valid'],
    [
      'an array with the removed one',
      () => [pki.text('root.crt'), new TextEncoder().encode(pki.text('other.crt'))],
      'CERT_UNTRUSTED',
    ],
  ])("is judged after a removal by the server's authorities, given as %s", async (_, ca, result) => {
    const { server, files, resultOf, change } = await start();
    await change('ca', pki.text('root.crt', 'ours.crt'));
    server.setSecureContext({ ...files.current, ca: ca() });
    expect(await resultOf('bob', 'sibling')).toBe(result);
  });

  it('is rejected if the server keeps an unrelated removed authority, and the advice in the log helps', async () => {
    const caFile = pki.write('ca', pki.text('root.crt', 'other.crt'));
    const { resultOf, files, lines } = await guardedServer(pki, { caFile });
    pki.write('ca', pki.text('root.crt'));
    await files.reload();
    expect(await resultOf('bob', 'sibling')).toBe('CERT_UNTRUSTED');
    expect(lines.at(-1)).toMatch(/hides its chain.*add its intermediates to ca_file/);
    pki.write('ca', pki.text('root.crt', 'sibling.crt'));
    await files.reload();
    expect(await resultOf('bob', 'sibling')).toBe('valid');
  });

  it('needs the old and the new intermediates in ca_file while a port with a list changes its authority', async () => {
    const { resultOf, change } = await start({
      certFile: pki.write('moved.crt', pki.text('carol.crt', 'foreign.crt')),
      keyFile: pki.path('carol.key'),
      crlFile: pki.write('crl', pki.list('root', [])),
    });
    await change('ca', pki.text('root.crt', 'other.crt', 'foreign.crt'));
    expect(await resultOf('alice', 'ours')).toBe('UNABLE_TO_GET_ISSUER_CERT');
    await change('ca', pki.text('root.crt', 'other.crt', 'foreign.crt', 'ours.crt'));
    expect([await resultOf('alice', 'ours'), await resultOf('carol', 'foreign')]).toEqual(['valid', 'valid']);
  });

  it.each([false, true])(
    "loses its connection when it expires, unless it is a member's (%s)",
    async (outlivesExpiry) => {
      const { socket, result } = await (await start({}, { outlivesExpiry })).open('bob', 'sibling');
      vi.setSystemTime(Date.parse(socket.getPeerCertificate().valid_to));
      vi.advanceTimersByTime(2_000);
      expect([result, socket.destroyed]).toEqual(['valid', !outlivesExpiry]);
    },
  );

  it.each([
    ['ours', 'alice'],
    ['root', 'ours'],
  ])("below the server's own intermediate loses access when %s revokes %s", async (authority, revoked) => {
    const { open, resultOf, change } = await start({ crlFile: pki.write('crl', pki.list('root', [])) });
    const { socket, result } = await open('alice', 'ours');
    await change('crl', pki.list(authority, [revoked]));
    expect([result, socket.destroyed, await resultOf('alice', 'ours')]).toEqual(['valid', true, 'CERT_REVOKED']);
  });

  it('is rejected while a list cannot be checked, and the advice in the log helps', async () => {
    const { resultOf, change, lines } = await start({ crlFile: pki.write('crl', pki.list('root', [])) });
    expect(await resultOf('bob', 'sibling')).toBe('UNABLE_TO_GET_ISSUER_CERT');
    expect(lines.at(-1)).toContain('Add its intermediates to ca_file');
    await change('ca', pki.text('root.crt', 'sibling.crt'));
    expect(await resultOf('bob', 'sibling')).toBe('valid');
    await change('crl', pki.list('sibling', ['bob']));
    expect(await resultOf('bob', 'sibling')).toBe('CERT_REVOKED');
  });
});

describe.each(chainViews)('with chains %s', (_, view) => {
  beforeEach(view);

  it('a handshake that is held back until its authority is removed gives no access', async () => {
    const { server, port, openWith, resultOf, change } = await start();
    expect(await resultOf('carol', 'foreign')).toBe('valid');
    const socket = connect(port, '127.0.0.1');
    await once(server, 'connection');
    await change('ca', pki.text('root.crt'));
    expect((await openWith({ socket }, 'carol', 'foreign')).result).toBe('CERT_UNTRUSTED');
  });

  it.each(['TLSv1.2', 'TLSv1.3'])(
    'a resumed session of %s is valid until its authority is removed',
    async (maxVersion) => {
      const { openWith, change } = await start();
      const { client } = await openWith({ maxVersion }, 'carol', 'foreign');
      const [session] = await once(client.resume(), 'session');
      async function resume() {
        const { socket, result } = await openWith({ maxVersion, session }, 'carol', 'foreign');
        return [socket.isSessionReused(), result];
      }
      expect(await resume()).toEqual([true, 'valid']);
      await change('ca', pki.text('root.crt'));
      expect(await resume()).toEqual([true, 'CERT_UNTRUSTED']);
    },
  );
});
