import { type Config, createStorage, loadConfig } from '@raft/config';
import { describe, expect, it } from 'vitest';
import { problemsOf } from './support/problems.js';

type Keys = Omit<Config, 'node_id'>;

const token = 't'.repeat(16);
const key = 'ab'.repeat(32);
const tls = { cert_file: 'a.crt', key_file: 'a.key', ca_file: 'ca.crt' };
const encrypted = { enable_encryption: true, encryption_key: key };
const noAdmin = { enabled: false };
const exposed = { bind_addr: '0.0.0.0', enable_auth: true };
const base = { node_id: 'a', bind_addr: '127.0.0.1' };

async function expectRefused(path: string, keys: Keys, step: string): Promise<void> {
  const problems = await problemsOf({ ...base, ...keys });
  expect(problems).toEqual([expect.objectContaining({ path, message: expect.stringContaining(step) })]);
}

const accepts = (keys: Keys) => expect(loadConfig({ ...base, ...keys }, { env: {} })).resolves.toBeDefined();

it.each<[string, Keys, string]>([
  ['admin_api.enable_auth', { admin_api: { api_key: token } }, 'be true to use'],
  ['admin_api.enable_auth', { admin_api: { tokens: [{ token, role: 'read' }] } }, 'be true to use'],
  ['admin_api.enable_auth', { admin_api: { tls } }, 'be true to use'],
  ['admin_api.enable_auth', { admin_api: { api_key: token, allow_unauthenticated: true } }, 'or remove'],
  ['security.enable_encryption', { security: { encryption_key: key } }, 'list none'],
  ['security.enable_encryption', { security: { previous_encryption_keys: [key] } }, 'be true to use'],
  ['security.enable_tls', { security: tls }, 'remove them'],
  ['security.enable_tls', { security: { ca_file: 'ca.crt' } }, 'remove them'],
  ['security.enable_tls', { security: { key_file: 'a.key' } }, 'remove them'],
])('a credential is refused without %s: %j', expectRefused);

describe.each(['undefined', 'x', 't'.repeat(15)])('the token %s', (weak) => {
  it('is refused beyond loopback', async () => {
    await expectRefused('admin_api.api_key', { admin_api: { ...exposed, api_key: weak } }, 'openssl rand');
    const tokens = [token, weak].map((one) => ({ token: one, role: 'write' as const }));
    await expectRefused('admin_api.tokens', { admin_api: { ...exposed, tokens } }, 'openssl rand');
  });

  it('is accepted on loopback', () => accepts({ admin_api: { enable_auth: true, api_key: weak } }));
});

it('a token of 16 characters is accepted beyond loopback', () =>
  accepts({ admin_api: { ...exposed, api_key: token } }));

describe('encryption at rest', () => {
  it.each<[string, Keys, string]>([
    ['admin_api.enable_auth', {}, 'admin_api.enabled to false'],
    ['etcd_api.tls.ca_file', { admin_api: noAdmin, etcd_api: { enabled: true } }, 'allow_unauthenticated'],
    ['backup.encryption_key', { admin_api: noAdmin, backup: { directory: 'backups' } }, 'openssl rand'],
  ])('needs %s beside %j', async (path, keys, step) => {
    for (const text of [step, 'security.md#encryption-at-rest'])
      await expectRefused(path, { security: encrypted, ...keys }, text);
  });

  it.each<Keys>([
    { admin_api: noAdmin, backup: { directory: 'backups', encryption_key: key } },
    { admin_api: { enable_auth: true, api_key: token }, etcd_api: { enabled: true, tls } },
    { admin_api: { allow_unauthenticated: true }, etcd_api: { enabled: true, allow_unauthenticated: true } },
  ])('accepts %j', (keys) => accepts({ security: encrypted, ...keys }));
});

describe.each([
  ['consul', { token }],
  ['etcd', { username: 'raft', password: token }],
] as const)('discovery in %s', (type, login) => {
  it('needs a name for the cluster, which may be the old default', async () => {
    await expectRefused('discovery.service_name', { discovery: { type } }, 'service_name: raft');
    await accepts({ discovery: { type, service_name: 'raft' } });
    await accepts({ cluster_id: 'orders', discovery: { type } });
  });

  it('sends its credential over the network in plain text only to an endpoint with http://', async () => {
    const at = (...endpoints: string[]): Keys => ({
      cluster_id: 'orders',
      discovery: { type, ...login, endpoints },
    });
    await expectRefused('discovery.endpoints', at('registry:8500'), 'write http://');
    await expectRefused('discovery.endpoints', at('https://first:8500', 'second:8500'), 'write http://');
    for (const endpoint of ['http://registry:8500', 'https://registry:8500', '127.0.0.1:8500'])
      await accepts(at(endpoint));
  });
});

it('a command that only opens the store needs none of this, but never ignores an encryption key', async () => {
  const keys = {
    ...base,
    storage: { type: 'memory' },
    backup: { directory: 'b' },
    discovery: { type: 'etcd' },
  } as const;
  await expect(createStorage({ ...keys, security: encrypted }, { env: {} })).resolves.toBeDefined();
  await expect(createStorage({ ...keys, security: { encryption_key: key } }, { env: {} })).rejects.toThrow(
    'enable_encryption',
  );
});
