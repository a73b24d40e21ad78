import { writeFileSync } from 'node:fs';
import { KvClient } from '@raft/kv';
import { afterAll, describe, expect, it, vi } from 'vitest';
import { freePorts } from '../../../tooling/processes/ports.mjs';
import { eventually } from '../../../tooling/vitest/eventually.ts';
import { type CertificateRequest, OpensslFiles } from '../../../tooling/vitest/openssl.ts';
import { fileWith, temporaryDirectory } from './support/files.js';
import { type Pems, pemsIn, type Settings, securedMember, servedAt } from './support/secured-member.js';

vi.setConfig({ testTimeout: 120_000 });

const pki = new OpensslFiles();
afterAll(() => pki.remove());
const issued = (request: CertificateRequest = {}, id = 'a') =>
  pemsIn(pki.issue('node', { subject: `/CN=${id}`, names: `DNS:${id},IP:127.0.0.1`, ...request }));

function belowServerAuthority() {
  pki.issue('web', {
    subject: '/CN=web',
    extensions: 'basicConstraints=critical,CA:TRUE\nextendedKeyUsage=serverAuth',
  });
  const own = issued({ issuer: 'web' });
  return { ...own, cert: own.cert + pki.text('web.crt') };
}

function fromUnknownAuthority() {
  pki.issue('unknown', { subject: '/CN=unknown', isAuthority: true });
  return issued({ issuer: 'unknown', usage: 'serverAuth' });
}

/** A member that has just started, and does not reach its peer. */
async function withAbsentPeer(pems: Pems, settings: Settings = {}) {
  const peers = (await freePorts(2)).map((port, i) => ({ id: 'ab'[i], address: '127.0.0.1', port }));
  return securedMember(pems, { ...settings, cluster: { id: 'a', peers } });
}

describe('a renewal', () => {
  it.each(['tcp', 'grpc'] as const)('%s: without clientAuth is rejected, and the cluster goes on', async (type) => {
    const peers = (await freePorts(2)).map((port, i) => ({ id: 'ab'[i], address: '127.0.0.1', port }));
    const members = await Promise.all(
      peers.map(async ({ id }) => {
        const pems = issued({}, id);
        return { id, pems, ...(await securedMember(pems, { type, cluster: { id, peers } })) };
      }),
    );
    for (const { id, replace } of members) replace(issued({ usage: 'serverAuth' }, id));
    for (const { check, ports, pems } of members) {
      const message = expect.stringContaining("does not allow 'clientAuth'");
      await eventually(async () => expect(await check()).toMatchObject({ level: 'degraded', message }));
      expect(await servedAt(ports.peer, pems)).toBe(pems.cert);
    }
    await new KvClient(members[0].node).set('key', 1);

    for (const { id, replace } of members) replace(issued({}, id));
    for (const { check, logged } of members) {
      await eventually(async () => expect(await check()).toMatchObject({ level: 'healthy' }));
      expect(logged('error').filter((line) => line.includes('key usage'))).toHaveLength(1);
    }
  });

  it.each([
    ['serverAuth', 'is only for clients', () => issued({ usage: 'clientAuth' })],
    ["serverAuth' and 'clientAuth", 'has anyExtendedKeyUsage alone', () => issued({ usage: 'anyExtendedKeyUsage' })],
    ['clientAuth', 'may not sign', () => issued({ extensions: 'keyUsage=keyEncipherment', isRsa: true })],
    ['clientAuth', 'is from an authority for servers', belowServerAuthority],
    ['clientAuth', 'is for servers, and from an unknown authority', fromUnknownAuthority],
  ])("lacks '%s' if it %s, also in a dry run", async (usage, _, next) => {
    const { node, replace } = await withAbsentPeer(issued());
    replace(next());
    await expect(node.checkReload()).rejects.toThrow(`does not allow '${usage}'.`);
    await expect(node.reload()).rejects.toThrow(`does not allow '${usage}'.`);
  });

  it.each([
    ['has no extended key usage', {}, { extensions: '' }, {}],
    ['has anyExtendedKeyUsage too', {}, { usage: 'anyExtendedKeyUsage,serverAuth,clientAuth' }, {}],
    ['is for servers, without mutual TLS', {}, { usage: 'serverAuth' }, { enable_mtls: false, enable_tls: true }],
    ['is for clients, with skip_verify', {}, { usage: 'clientAuth' }, { skip_verify: true }],
    ['is for servers, like the current one', { usage: 'serverAuth' }, { usage: 'serverAuth' }, {}],
    ['is for servers, and the current one has expired', { days: 0 }, { usage: 'serverAuth' }, {}],
  ])('is adopted on every port if it %s', async (_, current, request, security) => {
    const { node, replace, ports } = await withAbsentPeer(issued(current), { security });
    const next = issued(request);
    replace(next);
    await node.reload();
    for (const port of Object.values(ports)) expect(await servedAt(port, next)).toBe(next.cert);
  });

  it.each(['tcp', 'grpc'] as const)('%s: without clientAuth is adopted by a cluster of one', async (type) => {
    const { node, replace, ports } = await securedMember(issued(), { type });
    const next = issued({ usage: 'serverAuth' });
    replace(next);
    await node.reload();
    for (const port of Object.values(ports)) expect(await servedAt(port, next)).toBe(next.cert);
  });

  it('without clientAuth is rejected once a cluster of one has begun to add a member', async () => {
    const [a, b] = (await freePorts(2)).map((port, i) => ({ id: 'ab'[i], address: '127.0.0.1', port }));
    const [cluster, storage] = [{ id: 'a', peers: [a] }, { path: temporaryDirectory() }];
    const alone = await securedMember(issued(), { cluster, more: { storage } });
    await alone.node.barrier();
    await alone.node.stop();
    const join = [`127.0.0.1:${a.port}`];
    const first = await securedMember(issued(), { cluster, more: { storage, join } });
    await securedMember(issued({}, 'b'), { cluster: { id: 'b', peers: [b] }, more: { join } });
    await eventually(() => expect(first.node.clusterInfo().totalNodes).toBe(2));
    first.replace(issued({ usage: 'serverAuth' }));
    await expect(first.node.reload()).rejects.toThrow("does not allow 'clientAuth'.");
  });

  it('that is rejected is logged once for all ports, and does not hold up the removal of a token', async () => {
    const pems = issued();
    const { node, replace, ports, logged, file, config, check } = await withAbsentPeer(pems, {
      admin_api: { api_key: 'leaked' },
    });
    node.watchConfig({ intervalMs: 20 });
    replace(issued({ usage: 'clientAuth' }));
    await eventually(async () => expect(await check()).toMatchObject({ level: 'degraded' }));
    writeFileSync(file, JSON.stringify({ ...config, admin_api: { ...config.admin_api, api_key: undefined } }));
    await eventually(() => expect(node.config.admin_api.api_key).toBeUndefined());
    for (const port of Object.values(ports)) expect(await servedAt(port, pems)).toBe(pems.cert);
    replace(pems);
    await eventually(async () => expect(await check()).toMatchObject({ level: 'healthy' }));
    expect(logged('error')).toEqual([expect.stringContaining("does not allow 'serverAuth'")]);
  });

  it.each(['key', 'passphrase'])('with a new passphrase takes effect if the %s comes first', async (first) => {
    const encrypted = (passphrase: string) => {
      const pems = issued();
      return { ...pems, key: String(pki.run(`pkcs8 -topk8 -in node.key -passout pass:${passphrase}`)) };
    };
    const key_passphrase_file = fileWith('old');
    const { replace, ports, logged } = await securedMember(encrypted('old'), { security: { key_passphrase_file } });
    const next = encrypted('new');
    const steps = [() => replace(next), () => writeFileSync(key_passphrase_file, 'new')];
    if (first === 'passphrase') steps.reverse();
    steps[0]();
    await eventually(() => expect(logged('error')).not.toEqual([]));
    steps[1]();
    for (const port of Object.values(ports)) {
      await eventually(async () => expect(await servedAt(port, { ...next, passphrase: 'new' })).toBe(next.cert));
    }
    expect(logged('error')).toEqual([expect.stringContaining('the passphrase does not decrypt')]);
  });
});
