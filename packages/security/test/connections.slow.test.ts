import { once } from 'node:events';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest';
import { chainViews } from '../../../tooling/vitest/hidden-chains.ts';
import { guardedServer, needsChains, Pki } from './support/pki.js';

const dayMs = 24 * 60 * 60 * 1000;
const pki = new Pki();

beforeAll(() => {
  pki.root('other');
  pki.issue('middle', { subject: '/CN=middle', isAuthority: true });
  for (const name of ['server', 'alice', 'bob']) pki.issue(name, { subject: `/CN=${name}` });
  pki.issue('carol', { subject: '/CN=carol', issuer: 'middle' });
  pki.issue('dave', { subject: '/CN=dave', issuer: 'other' });
  pki.reissue('alice', 'alice', 'root', '-days 2');
  pki.reissue('middle-brief', 'middle', 'root', '-days 2');
  pki.reissueExpired('middle-expired', 'middle', 'root');
  pki.reissue('middle-crossed', 'middle', 'other');
});
afterAll(() => pki.remove());
afterEach(() => void vi.useRealTimers());

/** With the real `performance`, a sweep on a busy machine would pause, and go on after the test has looked. */
const useVirtualTime = () => vi.useFakeTimers({ toFake: ['Date', 'performance', 'setTimeout', 'clearTimeout'] });

function passDays(days: number): void {
  vi.setSystemTime(Date.now() + days * dayMs);
  vi.advanceTimersByTime(1_000);
}

describe('with chains that are visible', () => {
  beforeEach(needsChains);

  it("a client's connection ends when its certificate or its issuer expires, and no other does", async () => {
    useVirtualTime();
    const { open, lines } = await guardedServer(pki, {});
    const all = [await open('alice'), await open('carol', 'middle-brief'), await open('bob')];
    passDays(1);
    expect(all.map(({ socket }) => socket.destroyed)).toEqual([false, false, false]);
    passDays(2);
    expect(all.map(({ socket }) => socket.destroyed)).toEqual([true, true, false]);
    expect(lines).toEqual(Array(2).fill(expect.stringMatching(/^warn: a certificate is rejected.*has expired/)));
  });

  it.each([
    ['the root', 'top-brief', 'upper'],
    ['an intermediate', 'top', 'upper-brief'],
  ])("a client's connection ends when %s above its issuer expires", async (_, root, upper) => {
    pki.root('top');
    pki.run('req -x509 -key top.key -out top-brief.crt -subj /CN=root -days 2');
    pki.issue('upper', { subject: '/CN=upper', issuer: 'top', isAuthority: true });
    pki.reissue('upper-brief', 'upper', 'top', '-days 2');
    pki.reissue('lower', 'middle', 'upper');
    useVirtualTime();
    const { open } = await guardedServer(pki, { caFile: pki.path(`${root}.crt`) });
    const { socket, result } = await open('carol', 'lower', upper);
    passDays(1);
    expect([result, socket.destroyed]).toEqual(['valid', false]);
    passDays(2);
    expect(socket.destroyed).toBe(true);
  });

  it('a slow sweep pauses for other work, and then goes on at once', async () => {
    useVirtualTime();
    const { open } = await guardedServer(pki, {});
    const all = [await open('alice'), await open('carol', 'middle-brief'), await open('bob')];
    let readings = 0;
    vi.spyOn(performance, 'now').mockImplementation(() => 100 * readings++);
    passDays(3);
    expect(all.map(({ socket }) => socket.destroyed)).toEqual([true, false, false]);
    vi.advanceTimersByTime(10);
    expect(all.map(({ socket }) => socket.destroyed)).toEqual([true, true, false]);
  });

  it('removing an authority ends its connections, also those whose handshake began before', async () => {
    useVirtualTime();
    const caFile = pki.write('ca', pki.text('root.crt', 'middle.crt', 'other.crt'));
    const { open, resultOf, files } = await guardedServer(pki, { caFile });
    const all = [await open('bob'), await open('carol'), await open('dave'), await open('carol', 'middle-crossed')];
    // An intermediate without its root is not trusted.
    pki.write('ca', pki.text('middle.crt', 'other.crt'));
    await files.reload();
    expect(await resultOf('bob')).toBe('CERT_UNTRUSTED');
    expect(await resultOf('bob', 'root')).toBe('CERT_UNTRUSTED');
    expect(await resultOf('carol', 'middle-crossed')).toBe('valid');
    vi.advanceTimersByTime(3_000);
    expect(all.slice(0, 3).map(({ socket }) => socket.destroyed)).toEqual([true, true, false]);
  });

  it('a list reaches a certificate below an intermediate, whatever else its holder sends', async () => {
    const crlFile = pki.write('crl', pki.list('middle', ['carol']));
    const { resultOf, files } = await guardedServer(pki, { crlFile });
    expect(await resultOf('carol', 'middle')).toBe('CERT_REVOKED');
    expect(await resultOf('carol', 'middle-expired', 'middle')).toBe('CERT_REVOKED');
    pki.write('crl', pki.list('root', ['middle']));
    await files.reload();
    expect([await resultOf('carol', 'middle'), await resultOf('bob')]).toEqual(['CERT_REVOKED', 'valid']);
  });
});

describe.each(chainViews)('with chains %s', (_, view) => {
  beforeEach(view);

  it('an expiry is announced in its last ten seconds, and only for that certificate', async () => {
    useVirtualTime();
    const onExpiring = vi.fn();
    const { open } = await guardedServer(pki, {}, { onExpiring });
    const { socket } = await open('alice');
    await open('bob');
    vi.setSystemTime(Date.parse(socket.getPeerCertificate().valid_to) - 20_000);
    vi.advanceTimersByTime(10_000);
    expect(onExpiring).not.toHaveBeenCalled();
    vi.advanceTimersByTime(20_000);
    expect([onExpiring.mock.calls.length, socket.destroyed]).toEqual([10, true]);
  });

  it('a connection outlasts an issuer whose renewed certificate is trusted too', async () => {
    useVirtualTime();
    const caFile = pki.write('ca', pki.text('middle-brief.crt', 'middle.crt', 'root.crt'));
    const { socket } = await (await guardedServer(pki, { caFile })).open('carol');
    passDays(3);
    expect(socket.destroyed).toBe(false);
  });

  it("a member's connection outlives its certificate, also across a reload, but not its revocation", async () => {
    useVirtualTime();
    const caFile = pki.write('ca', pki.text('root.crt'));
    const crlFile = pki.write('crl', pki.list('root', []));
    const { open, files } = await guardedServer(pki, { caFile, crlFile }, { outlivesExpiry: true });
    const { socket } = await open('alice');
    passDays(3);
    pki.write('ca', pki.text('root.crt', 'other.crt'));
    await files.reload();
    vi.advanceTimersByTime(5_000);
    expect(socket.destroyed).toBe(false);
    pki.write('crl', pki.list('root', ['alice']));
    await files.reload();
    vi.advanceTimersByTime(1_000);
    expect(socket.destroyed).toBe(true);
  });

  it('removing an authority ends its connections, however often the file changes afterwards', async () => {
    useVirtualTime();
    const caFile = pki.write('ca', pki.text('root.crt', 'other.crt'));
    const { open, files } = await guardedServer(pki, { caFile });
    const { socket } = await open('dave');
    for (const more of [[], ['middle.crt'], [], ['middle.crt'], []]) {
      // The first changes each leave time to renew connections.
      expect(socket.destroyed).toBe(false);
      pki.write('ca', pki.text('root.crt', ...more));
      await files.reload();
      vi.advanceTimersByTime(1_000);
    }
    expect(socket.destroyed).toBe(true);
  });

  it('a file of authorities that is cut off ends no connection, and holds up no new authority', async () => {
    useVirtualTime();
    const caFile = pki.write('ca', pki.text('root.crt', 'other.crt'));
    const { open, files } = await guardedServer(pki, { caFile });
    const { socket } = await open('dave');
    pki.write('ca', pki.text('root.crt', 'other.crt').slice(0, -100));
    await expect(files.reload()).rejects.toThrow('has no END line');
    vi.advanceTimersByTime(5_000);
    expect(socket.destroyed).toBe(false);
    pki.write('ca', pki.text('root.crt', 'other.crt', 'middle.crt', 'middle-brief.crt').slice(0, -100));
    expect(await files.reload()).toBe(true);
  });

  it("a file that ends just before a member's own authority is rejected, and ends no connection", async () => {
    useVirtualTime();
    const caFile = pki.write('ca', pki.text('other.crt', 'root.crt'));
    const { open, files } = await guardedServer(pki, { caFile });
    files.requireUsage?.('clientAuth');
    const { socket } = await open('bob');
    pki.write('ca', pki.text('other.crt'));
    await expect(files.reload()).rejects.toThrow("ends before the authority of this node's certificate");
    vi.advanceTimersByTime(5_000);
    expect(socket.destroyed).toBe(false);
  });

  it.each([
    ['a member loses the authority after its own', 'clientAuth', ['root.crt', 'other.crt'], 'root.crt'],
    ['a member loses its own authority from the start', 'clientAuth', ['root.crt', 'other.crt'], 'other.crt'],
    ['a port for clients loses its own authority from the end', 'serverAuth', ['other.crt', 'root.crt'], 'other.crt'],
  ] as const)('the file is loaded if %s', async (_, usage, before, kept) => {
    const { files } = await guardedServer(pki, { caFile: pki.write('ca', pki.text(...before)) });
    files.requireUsage?.(usage);
    pki.write('ca', pki.text(kept));
    expect(await files.reload()).toBe(true);
    expect(files.current.ca).toBe(pki.text(kept));
  });

  it('an intermediate with the name of its root loses its connections with that root', async () => {
    useVirtualTime();
    pki.root('successor');
    pki.write('identifiers', 'basicConstraints=CA:true\nsubjectKeyIdentifier=hash\nauthorityKeyIdentifier=keyid');
    pki.run('x509 -x509toreq -in successor.crt -signkey successor.key -out request');
    pki.run('x509 -req -in request -CA other.crt -CAkey other.key -CAcreateserial -extfile identifiers -out link.crt');
    pki.issue('erin', { subject: '/CN=erin', issuer: 'successor' });
    const caFile = pki.write('ca', pki.text('link.crt', 'other.crt'));
    const { open, files } = await guardedServer(pki, { caFile });
    const { socket, result } = await open('erin');
    pki.write('ca', pki.text('link.crt'));
    await files.reload();
    vi.advanceTimersByTime(3_000);
    expect([result, socket.destroyed]).toEqual(['valid', true]);
  });

  it.each([
    ['an intermediate that the client sends', ['root.crt'], ['carol', 'middle']],
    ['a chain in any order, with strangers', ['root.crt'], ['carol', 'root', 'other', 'middle']],
    ['an expired intermediate before its renewal', ['root.crt'], ['carol', 'middle-expired', 'middle']],
    ['a cross-signed intermediate', ['other.crt'], ['carol', 'middle-crossed']],
    ['an intermediate with trust settings, without its root', ['middle.trusted'], ['carol', 'middle', 'root']],
    ['a self-signed certificate that is trusted itself', ['other.crt'], ['other']],
  ])('what OpenSSL accepts stays valid: %s', async (_, trusted, [name, ...sent]) => {
    useVirtualTime();
    pki.run('x509 -in middle.crt -addtrust serverAuth -addtrust clientAuth -out middle.trusted');
    const { open } = await guardedServer(pki, { caFile: pki.write('ca', pki.text(...trusted)) });
    const { socket, result } = await open(name, ...sent);
    passDays(1);
    expect([result, socket.destroyed]).toEqual(['valid', false]);
  });

  it('a revocation ends every connection of its holder, is logged once, and leaves no timer behind', async () => {
    useVirtualTime();
    const crlFile = pki.write('crl', pki.list('root', []));
    const { open, resultOf, files, lines } = await guardedServer(pki, { crlFile });
    const onChange = vi.fn();
    files.onChange(onChange);
    const leaked = [];
    for (let i = 0; i < 20; i++) leaked.push((await open('alice')).socket);
    const { socket: other } = await open('bob');
    pki.write('crl', pki.list('root', ['alice']));
    expect([await files.reload(), await files.reload()]).toEqual([true, false]);
    vi.advanceTimersByTime(1_000);
    expect(leaked.filter(({ destroyed }) => !destroyed)).toEqual([]);
    expect([await resultOf('alice'), await resultOf('alice'), other.destroyed]).toEqual([
      'CERT_REVOKED',
      'CERT_REVOKED',
      false,
    ]);
    expect(lines.filter((line) => line.includes('it is revoked'))).toHaveLength(1);
    // Transports would renew their connections, which members with expired certificates cannot.
    expect(onChange).not.toHaveBeenCalled();
    await once(other.destroy(), 'close');
    vi.advanceTimersByTime(1_000);
    expect(vi.getTimerCount()).toBe(0);
  });

  it('a node says that its own certificate is revoked', async () => {
    const { lines } = await guardedServer(pki, { crlFile: pki.write('crl', pki.list('root', ['server'])) });
    expect(lines).toContainEqual(expect.stringMatching(/^error: this node's own certificate is revoked/));
  });

  it.each([
    [true, false],
    [false, true],
  ])(
    "a certificate on a member's and a client's connection expires only on the client's (member first: %s)",
    async (...order) => {
      useVirtualTime();
      const { files } = await guardedServer(pki, {});
      // Its own guard ends nothing.
      const { open } = await guardedServer(pki, {}, { outlivesExpiry: true });
      const sockets = [];
      for (const outlivesExpiry of order) {
        const { socket } = await open('alice');
        files.guardConnection(socket, { outlivesExpiry });
        sockets.push(socket);
      }
      passDays(3);
      expect(sockets.map(({ destroyed }) => !destroyed)).toEqual(order);
    },
  );
});
