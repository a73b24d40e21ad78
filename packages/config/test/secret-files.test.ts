import { writeFileSync } from 'node:fs';
import { type Config, createNode, createStorage, describeConfig, loadConfig } from '@raft/config';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { Sum } from '../../../tooling/vitest/sum.ts';
import { valueAt } from '../src/path.js';
import { catalog } from '../src/schema/catalog.js';
import { variableOf } from '../src/sources/environment.js';
import type { Secret } from '../src/values/secret.js';
import { fileWith, temporaryDirectory } from './support/files.js';
import { problemsOf } from './support/problems.js';

const key = 'ab'.repeat(32);
const load = async (source: Config | Config[], env = {}) => (await loadConfig(source, { env })).config;
const secrets = catalog.flatMap(({ keys }) => keys).filter(({ type }) => type.name === 'secret');

describe('a secret', () => {
  it.each(secrets.map(({ path }) => path).filter((path) => !path.includes('[]')))(
    '%s is read from its file, trimmed',
    async (path) => {
      const text = path.endsWith('dsn') ? 'postgres://me:${not}@host/db' : key;
      const discovery = path.endsWith('password')
        ? ({ type: 'etcd', username: 'me' } as const)
        : ({ type: 'consul' } as const);
      const env = { [variableOf(`${path}_file`.split('.'))]: fileWith(`\ufeff ${text}\r\n`) };
      const config = await load({ node_id: 'a', bind_addr: 'host', discovery }, env);
      expect((valueAt(config, path.split('.')) as Secret).reveal()).toBe(text);
    },
  );

  it('in a list can come from a file too', async () => {
    const token_file = fileWith('hunter2\n');
    const text = `node_id: a
admin_api: { tokens: [{ token_file: ${token_file}, role: read }] }
security: { previous_encryption_keys_file: ${fileWith(`${key}\nnone\n`)} }`;
    const { config } = await loadConfig(fileWith(text), { env: {} });
    expect(config.admin_api.tokens[0]?.token.reveal()).toBe('hunter2');
    expect(config.security.previous_encryption_keys.map((one) => one.reveal())).toEqual([key, 'none']);
  });

  it('and its file replace each other in a later source, and conflict in one', async () => {
    const api_key_file = fileWith('from the file');
    const direct = await load(
      { node_id: 'a', admin_api: { api_key_file: '/nowhere' } },
      { RAFT_ADMIN_API__API_KEY: 'x' },
    );
    expect(direct.admin_api.api_key?.reveal()).toBe('x');
    const filed = await load(
      { node_id: 'a', admin_api: { api_key: 'x' } },
      { RAFT_ADMIN_API__API_KEY_FILE: api_key_file },
    );
    expect(filed.admin_api.api_key?.reveal()).toBe('from the file');
    expect(await problemsOf({ node_id: 'a', admin_api: { api_key: 'x', api_key_file } })).toMatchObject([
      { path: 'admin_api.api_key_file', rule: 'be left out when api_key is set' },
    ]);
  });

  it.each([
    ['does not exist', () => '/nowhere/key'],
    ['is empty', () => fileWith('\n')],
    ['is a directory', temporaryDirectory],
    ['is not UTF-8', () => fileWith(Buffer.from([0x41, 0xff, 0x42]))],
  ])('whose file %s is one error', async (reason, file) => {
    const problems = await problemsOf({ node_id: 'a', admin_api: { enable_auth: true, api_key_file: file() } });
    expect(problems.map(({ message }) => message)).toEqual([
      expect.stringMatching(`api_key_file is .*, which ${reason}`),
    ]);
  });

  it('is reloaded when its file changes', async () => {
    const api_key_file = fileWith('first');
    const config: Config = {
      node_id: 'a',
      transport: { type: 'memory' },
      storage: { type: 'memory' },
      admin_api: { enabled: false, api_key_file },
    };
    const node = await createNode(config, { stateMachine: new Sum(), env: {} });
    onTestFinished(() => node.stop());
    const reload = vi.spyOn(node, 'reload');
    node.watchConfig({ intervalMs: 10 });
    await vi.waitFor(() => expect(reload).toHaveResolved(), 20_000);
    writeFileSync(api_key_file, 'the second');
    await vi.waitFor(() => expect(node.config.admin_api.api_key?.reveal()).toBe('the second'), 20_000);
  });
});

it('a shown configuration validates with notes, and no node or storage is created with its masks', async () => {
  const tokens = ['one', 'two'].map((token) => ({ token, role: 'read' as const }));
  const config = await load({
    node_id: 'a',
    cluster_id: 'costs $${5}',
    election: { leader_stickiness: 0 },
    admin_api: { enable_auth: true, api_key_file: fileWith('three'), tokens },
    security: { cluster_secret: key, enable_encryption: true, encryption_key: key },
    storage: { type: 'postgres', postgres: { dsn: 'postgres://host/db' } },
  });
  const shown = fileWith(JSON.stringify(describeConfig(config)));
  const again = await loadConfig(shown, { env: {} });
  expect(describeConfig(again.config)).toEqual(describeConfig(config));
  expect(again.warnings.map(({ severity }) => severity)).toEqual(Array(5).fill('note'));
  await expect(createNode(shown, { stateMachine: new Sum(), env: {} })).rejects.toThrow('is masked as ***');
  await expect(createStorage(shown, { env: {} })).rejects.toThrow('is masked as ***');
});
