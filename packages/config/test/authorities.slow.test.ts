import { readFileSync } from 'node:fs';
import { connect } from 'node:tls';
import { afterAll, beforeEach, describe, expect, it, vi } from 'vitest';
import { freePorts } from '../../../tooling/processes/ports.mjs';
import { eventually } from '../../../tooling/vitest/eventually.ts';
import { chainViews } from '../../../tooling/vitest/hidden-chains.ts';
import { type CertificateRequest, OpensslFiles } from '../../../tooling/vitest/openssl.ts';
import { answerAt, pemsIn, securedMember } from './support/secured-member.js';

vi.setConfig({ testTimeout: 120_000 });

const pki = new OpensslFiles();
afterAll(() => pki.remove());
const ofNode = (issuer: string, id = 'a') => pemsIn(pki.issue('node', { names: `DNS:${id},IP:127.0.0.1`, issuer }));
const ofAdmin = (request: CertificateRequest) =>
  pemsIn(pki.issue('admin', { subject: '/CN=alice/OU=raft-admin', usage: 'clientAuth', ...request }));

function root(name: string, days = 3_650): string {
  pki.issue(name, { subject: `/CN=${name}`, isAuthority: true });
  pki.run(`x509 -req -in request -signkey ${name}.key -days ${days} -extfile extensions -out ${name}.crt`);
  if (days === 0) pki.waitForExpiry(`${name}.crt`);
  return pki.text(`${name}.crt`);
}

const asAdmin = ({ admin }, tls: object) => answerAt(admin, '/consensus/access/admin', tls);
const putAtEtcd = ({ etcd }, tls: object) => answerAt(etcd, '/v3/kv/put', tls, '{"key":"YQ==","value":"MQ=="}');

describe('an intermediate with the trust settings of the guide', () => {
  const guide = readFileSync(new URL('../../../docs/guides/security.md', import.meta.url), 'utf8');
  for (const name of ['intermediate', 'sibling']) pki.issue(name, { subject: `/CN=${name}`, isAuthority: true });
  pki.run(/openssl (x509 -in intermediate\.crt [\w .-]+-out ca\.crt)/.exec(guide)[1]);
  const ca = pki.text('ca.crt');
  const withChain = ({ cert, key }, issuer: string) => ({
    key,
    ca,
    cert: cert + pki.text(`${issuer}.crt`, 'root.crt'),
  });

  describe.each(chainViews)('with chains %s', (_, view) => {
    beforeEach(view);

    it.each(['tcp', 'grpc'] as const)('%s: is trusted on each port, and its sibling on none', async (type) => {
      const peers = (await freePorts(2)).map((port, i) => ({ id: 'ab'[i], address: '127.0.0.1', port }));
      const start = (id: string) =>
        securedMember(withChain(ofNode('intermediate', id), 'intermediate'), { type, cluster: { id, peers } });
      const [{ ports, logged, check }] = await Promise.all(peers.map(({ id }) => start(id)));
      const own = withChain(ofAdmin({ issuer: 'intermediate' }), 'intermediate');
      await eventually(async () => expect(await putAtEtcd(ports, own)).toBe(200));
      expect(await asAdmin(ports, own)).toBe(200);
      expect(await asAdmin(ports, { ...ofAdmin({ issuer: 'intermediate' }), ca })).toBe(200);
      expect(await check()).toMatchObject({ level: 'healthy' });
      expect([...logged('warn'), ...logged('error')].filter((line) => line.includes('certificate'))).toEqual([]);

      const other = withChain(ofAdmin({ issuer: 'sibling' }), 'sibling');
      expect(await asAdmin(ports, other)).toBe(401);
      expect(await putAtEtcd(ports, other)).toEqual(expect.any(String));
      const asPeer = { ...withChain(ofNode('sibling', 'b'), 'sibling'), host: '127.0.0.1', port: ports.peer };
      connect(asPeer)
        .on('error', () => {})
        .resume();
      await eventually(() =>
        expect(logged('warn').join()).toMatch(/a connection was rejected: TLS: .*(CERT|SIGNATURE)/),
      );
    });
  });

  it('is watched by the health check', async () => {
    pki.issue('ended', { subject: '/CN=ended', isAuthority: true, days: 0 });
    const trusted = String(pki.run('x509 -in ended.crt -addtrust serverAuth -addtrust clientAuth'));
    const { check } = await securedMember({ ...ofNode('ended'), ca: trusted });
    expect(await check()).toMatchObject({ level: 'unhealthy', message: expect.stringContaining('CN=ended expired') });
  });
});

describe('a root that an expired one has cross-signed', () => {
  const old = root('old', 0);
  const fresh = root('fresh');
  const cross = String(
    pki.run('x509 -req -in request -CA old.crt -CAkey old.key -CAcreateserial -days 400 -extfile extensions'),
  );

  it.each([
    ['healthy', 'both roots', old + fresh],
    ['healthy', 'both roots before the cross-certificate', old + fresh + cross],
    ['unhealthy', 'both roots after the cross-certificate', cross + old + fresh],
    ['unhealthy', 'only the expired root', old],
  ])('is %s if the CA file has %s', async (level, _, ca) => {
    const { cert, key } = ofNode('fresh');
    const { check, logged, ports } = await securedMember({ cert: cert + cross, key, ca });
    const answer = await asAdmin(ports, { ...ofAdmin({ issuer: 'fresh' }), ca }).catch(() => 'rejected');
    expect(answer === 200).toBe(level === 'healthy');
    expect(await check()).toMatchObject({ level });
    expect(logged('error').some((line) => line.includes('peers will reject'))).toBe(level === 'unhealthy');
  });
});

it('clients that follow the steps of a change of authority are served throughout', async () => {
  const before = pki.text('root.crt');
  const after = root('next');
  const { node, ports, replace } = await securedMember(ofNode('root'));
  const answers = async (tls: object) => [await asAdmin(ports, tls), await putAtEtcd(ports, tls)];
  const step = (pems: object) => {
    replace(pems);
    return node.reload();
  };
  const oldClient = { ...ofAdmin({}), ca: before + after };
  await step({ ca: before + after });
  await eventually(async () => expect(await answers(oldClient)).toEqual([200, 200]));

  await step({ ...ofNode('next'), ca: before + after });
  const newClient = { ...ofAdmin({ issuer: 'next' }), ca: before + after };
  for (const client of [oldClient, newClient]) expect(await answers(client)).toEqual([200, 200]);
  expect(await answers({ ...oldClient, ca: before })).not.toContain(200);

  await step({ ca: after });
  expect(await answers({ ...newClient, ca: after })).toEqual([200, 200]);
  expect(await answers(oldClient)).not.toContain(200);
});

it('a rejected renewal holds up only a CA file that drops the authority of the certificate in use', async () => {
  const own = pki.text('root.crt');
  const other = root('other');
  const { node, ports, replace } = await securedMember({ ...ofNode('root'), ca: own + other });
  const ofOwn = ofAdmin({});
  const ofOther = ofAdmin({ issuer: 'other' });
  const answers = async () => [await asAdmin(ports, ofOwn), await asAdmin(ports, ofOther)];
  const forClients = pemsIn(pki.issue('node', { names: 'DNS:a', usage: 'clientAuth', issuer: 'other' }));
  replace({ ...forClients, ca: other });
  const problem = () => node.admission.tls.problem?.message;
  await eventually(() => expect(problem()).toContain('key usage'));
  expect(await answers()).toEqual([200, 200]);
  replace({ ca: own });
  await eventually(async () => expect(await answers()).toEqual([200, 401]));
  expect(problem()).toContain('key usage');
});

it('the log names the cause of a rejected client certificate, on both ports', async () => {
  const { ports, lines } = await securedMember(ofNode('root'));
  const said = () => lines.filter(({ message }) => message.includes('rejected a client certificate'));
  await asAdmin(ports, ofAdmin({}));
  await asAdmin(ports, { ca: pki.text('root.crt') });
  expect(said()).toEqual([]);
  root('foreign');
  const kinds = {
    CERT_HAS_EXPIRED: { days: 0 },
    UNABLE_TO_VERIFY_LEAF_SIGNATURE: { issuer: 'foreign' },
    INVALID_PURPOSE: { usage: 'serverAuth' },
  };
  const lineOf = (port: string, cause: string) =>
    expect.objectContaining({
      message: expect.stringContaining(`${port} has rejected a client certificate (${cause})`),
      fields: expect.objectContaining({ remote: '127.0.0.1' }),
    });
  for (const [cause, request] of Object.entries(kinds)) {
    const tls = ofAdmin(request);
    await Promise.all([asAdmin(ports, tls), putAtEtcd(ports, tls)]);
    for (const port of ['admin API', 'etcd API']) {
      await eventually(() => expect(said()).toContainEqual(lineOf(port, cause)));
    }
  }
  await putAtEtcd(ports, { ca: pki.text('root.crt') });
  await eventually(() => expect(said()).toContainEqual(lineOf('etcd API', 'none was sent')));
});
