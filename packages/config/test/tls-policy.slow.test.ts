import tls from 'node:tls';
import { connect } from '@raft/client';
import { loadConfig } from '@raft/config';
import { etcdServer } from '@raft/etcd-api';
import { afterAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { OpensslFiles } from '../../../tooling/vitest/openssl.ts';
import { laxPortsWarning } from '../src/node/tls-policy.js';
import { pemsIn, securedMember, servedAt } from './support/secured-member.js';

vi.setConfig({ testTimeout: 120_000 });

const pki = new OpensslFiles();
afterAll(() => pki.remove());
const issued = () => pemsIn(pki.issue('node', { names: 'DNS:a,IP:127.0.0.1' }));
const pems = issued();

const strong = 'ECDHE-ECDSA-AES256-GCM-SHA384';
const weak = 'ECDHE-ECDSA-AES128-SHA';
const only13 = { min_tls_version: 'TLSv1.3' };
const onlyStrong = { cipher_suites: [strong] };

/** The names of the ports that accept TLS 1.2 with this cipher. */
async function accepting(ports: Record<string, number>, ciphers: string): Promise<string[]> {
  const names = Object.keys(ports);
  const served = await Promise.all(
    names.map((name) => servedAt(ports[name], { ...pems, maxVersion: 'TLSv1.2', ciphers })),
  );
  return names.filter((_, i) => served[i] !== null);
}

it.each([
  [{ admin: only13, etcd: onlyStrong }, ['peer', 'etcd'], ['peer']],
  [{ admin: onlyStrong, etcd: only13 }, ['peer', 'admin'], ['peer']],
  [{ security: only13 }, ['admin', 'etcd'], ['admin', 'etcd']],
])('each port follows its own policy, also after a renewal: %j', async (settings, withStrong, withWeak) => {
  const { node, ports, replace, logged } = await securedMember(pems, settings);
  for (let round = 0; round < 2; round++) {
    expect([await accepting(ports, strong), await accepting(ports, weak)]).toEqual([withStrong, withWeak]);
    for (const port of Object.values(ports)) expect(await servedAt(port, pems)).not.toBeNull();
    replace(issued());
    await node.reload();
  }
  expect(logged('warn').filter((line) => line.includes('TLS policy'))).toHaveLength('security' in settings ? 1 : 0);
});

it('ports that need TLS 1.3 serve their clients in a process whose default ends at 1.2', async () => {
  const { DEFAULT_MAX_VERSION } = tls;
  onTestFinished(() => void Object.assign(tls, { DEFAULT_MAX_VERSION }));
  tls.DEFAULT_MAX_VERSION = 'TLSv1.2';
  const token = 'a-token-of-sufficient-length';
  const admin_api = { tokens: [{ token, role: 'admin' }] };
  const { ports } = await securedMember(pems, { security: only13, admin: only13, etcd: only13, admin_api });
  for (const port of Object.values(ports)) {
    expect(await servedAt(port, { ...pems, maxVersion: 'TLSv1.3' })).not.toBeNull();
  }
  await using remote = await connect({ endpoints: `https://127.0.0.1:${ports.admin}`, tls: { ca: pems.ca }, token });
  expect((await remote.read({ type: 'get', key: 'a' })).value).toBeNull();
});

it.each([
  [{}, {}, undefined],
  [only13, {}, 'min_tls_version'],
  [only13, only13, undefined],
  [only13, { cipher_suites: ['TLS_AES_256_GCM_SHA384'] }, undefined],
  [onlyStrong, {}, 'cipher_suites'],
  [onlyStrong, { cipher_suites: [strong, weak] }, 'cipher_suites'],
  [onlyStrong, only13, undefined],
  [{ cipher_suites: [strong, weak] }, onlyStrong, undefined],
  [{ ...only13, cipher_suites: ['TLS_AES_256_GCM_SHA384'] }, only13, 'cipher_suites'],
])('with security %j and ports %j, the warning names %s', async (policy, ofPorts, name) => {
  const files = { cert_file: 'a.crt', key_file: 'a.key' };
  const port = { enabled: true, tls: { ...files, ...ofPorts } };
  const source = { node_id: 'a', security: { enable_tls: true, ...files, ...policy }, admin_api: port, etcd_api: port };
  const { config } = await loadConfig(source, { env: {} });
  expect(laxPortsWarning(config)?.split(', set ')[1]).toBe(name && `admin_api.tls.${name}, etcd_api.tls.${name}`);
});

describe.each(['admin', 'etcd'])('under %s_api.tls', (port) => {
  it('unknown ciphers stop the start, and the error names the key', async () => {
    const starting = securedMember(pems, { [port]: { cipher_suites: ['NONSENSE'] } });
    await expect(starting).rejects.toThrow(`${port}_api.tls.cipher_suites cannot be used`);
  });

  it('a cipher of TLS 1.2 under its name in Go and etcd stops the start, because no client could connect', async () => {
    const name = 'TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384';
    await expect(securedMember(pems, { [port]: { cipher_suites: [name] } })).rejects.toThrow(
      `${port}_api.tls.cipher_suites cannot be used (${name}`,
    );
  });

  it('a policy without a certificate is warned of', async () => {
    const { warnings } = await loadConfig(
      { node_id: 'a', [`${port}_api`]: { tls: { ...only13, ...onlyStrong } } },
      { env: {} },
    );
    expect(warnings.map(({ path }) => path)).toEqual([
      `${port}_api.tls.min_tls_version`,
      `${port}_api.tls.cipher_suites`,
    ]);
  });
});

it('etcdServer refuses a wrong policy', async () => {
  const { node } = await securedMember(pems);
  const options = { tls: { credentials: pems, minVersion: 'TLSv1', ciphers: 'NONSENSE' } };
  expect(() => etcdServer(node, options)).toThrow(/tls.minVersion must .*; tls.ciphers must/);
});
