import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createNode, loadConfig } from '@raft/config';
import { describe, expect, it, onTestFinished } from 'vitest';
import { newFolder } from '../../../tooling/vitest/folders.ts';
import { Sum } from '../../../tooling/vitest/sum.ts';

const secret = 'a secret that is long enough';
const at = (address) => ({ peers: [{ id: 'a', address, port: 7000 }] });
const base = { node_id: 'a', storage: { type: 'memory' }, transport: { type: 'tcp' }, admin_api: { enabled: false } };
const mutual = { enable_mtls: true, cert_file: 'a.crt', key_file: 'a.key', ca_file: 'ca.crt' };
const checked = (settings, env = {}) => loadConfig([base, settings], { env, checkPeerPort: true });

async function create(settings) {
  const node = await createNode([base, settings], { env: {}, stateMachine: new Sum() });
  onTestFinished(() => node.stop());
  return node;
}

describe('beyond loopback', () => {
  it.each([
    [{}, 'must be set'],
    [at('10.0.0.1'), 'must be set'],
    [{ ...at('127.0.0.1'), bind_addr: '0.0.0.0' }, 'must be set'],
    [{ ...at('127.0.0.1'), advertise_addr: 'a.example' }, 'must be set'],
    [{ security: { ...mutual, enable_mtls: false, enable_tls: true } }, 'must be set'],
    [{ security: { cluster_secret: 'undefined' } }, 'must have 16 characters'],
    [{ security: { cluster_secret: 'x', allow_unauthenticated: true } }, 'must have 16 characters'],
  ])('%j is refused in two lines', async (settings, rule) => {
    const { code, message } = await create(settings).catch((error) => error);
    expect(code).toBe('RAFT_INVALID_CONFIG');
    expect(message.split('\n')).toEqual([expect.any(String), expect.stringMatching(`${rule}.*openssl rand`)]);
  });

  it.each([{ cluster_secret: secret }, mutual, { allow_unauthenticated: true }])('%j is accepted', async (security) => {
    expect((await checked({ security })).config.bind_addr).toBe('0.0.0.0');
  });

  it.each([{}, { cluster_secret: secret }])('skip_verify is refused beside %j', async (others) => {
    const security = { ...mutual, ...others, skip_verify: true };
    await expect(checked({ security })).rejects.toThrow('skip_verify is true, but must be false');
  });

  it('a reload that removes the secret is rejected, because the next start would fail', async () => {
    const settings = { security: { cluster_secret: secret } };
    const node = await create(settings);
    settings.security = {};
    await expect(node.reload()).rejects.toThrow('security.cluster_secret must be set');
  });

  it('a command that opens no port needs no secret', async () => {
    expect((await loadConfig([base, at('10.0.0.1')], { env: {} })).warnings).toHaveLength(1);
  });
});

it.each([
  [at('127.0.0.1'), '127.0.0.1'],
  [at('localhost'), 'localhost'],
  [at('::1'), '::1'],
  [{ advertise_addr: '127.0.0.2' }, '127.0.0.2'],
  [{ peers: 'b=10.0.0.2:1,a=127.0.0.1:1,c=10.0.0.3:1' }, '127.0.0.1'],
])('a node with %j listens only on %s, and needs no secret', async (settings, address) => {
  expect((await checked(settings)).config.bind_addr).toBe(address);
});

describe('previous_cluster_secrets', () => {
  const old = 'red, green and\nblue';
  const previousIn = async (security, env) =>
    (
      await checked({ security: { cluster_secret: secret, ...security } }, env)
    ).config.security.previous_cluster_secrets.map((one) => one.reveal());

  it('is never split into weaker secrets', async () => {
    const file = join(newFolder(), 'secret');
    writeFileSync(file, `${old}\n`);
    expect(await previousIn({ previous_cluster_secrets_file: file })).toEqual([old]);
    expect(await previousIn({ previous_cluster_secrets: old })).toEqual([old]);
    expect(await previousIn({ previous_cluster_secrets: ['${OLD}'] }, { OLD: old })).toEqual([old]);
    expect(await previousIn({ previous_cluster_secrets: '${OLD}' }, { OLD: '[a], "b"' })).toEqual(['[a], "b"']);
    expect(await previousIn({}, { RAFT_SECURITY__PREVIOUS_CLUSTER_SECRETS: 'a,b' })).toEqual(['a,b']);
  });

  it('takes several in brackets, and none from an empty variable', async () => {
    expect(await previousIn({}, { RAFT_SECURITY__PREVIOUS_CLUSTER_SECRETS: '["a,b", "c"]' })).toEqual(['a,b', 'c']);
    expect(await previousIn({ previous_cluster_secrets: '${OLD:-}' })).toEqual([]);
  });

  it('needs a current secret', async () => {
    const settings = { ...at('127.0.0.1'), security: { previous_cluster_secrets: [old] } };
    await expect(checked(settings)).rejects.toThrow('must be left out unless there is a security.cluster_secret');
  });
});
