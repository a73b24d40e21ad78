import { renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Config, createNode, createStorage, loadConfig } from '@raft/config';
import { describeConfig } from '@raft/config/internal';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { eventually } from '../../../tooling/vitest/eventually.ts';
import { type Line, recordingLogger } from '../../../tooling/vitest/recording-logger.ts';
import { Sum } from '../../../tooling/vitest/sum.ts';
import { valueAt } from '../src/path.js';
import { catalog } from '../src/schema/catalog.js';
import { variableOf } from '../src/sources/environment.js';
import type { Secret } from '../src/values/secret.js';
import { statusOf } from './support/admin.js';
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
      const security = { enable_encryption: true, encryption_key: 'cd'.repeat(32) };
      const admin_api = { enable_auth: true, api_key: 'overridden' };
      const config = await load(
        { node_id: 'a', cluster_id: 'c', bind_addr: 'host', discovery, security, admin_api },
        env,
      );
      expect((valueAt(config, path.split('.')) as Secret).reveal()).toBe(text);
    },
  );

  it('in a list can come from a file too', async () => {
    const token_file = fileWith('hunter2\n');
    const text = `node_id: a
admin_api: { enable_auth: true, tokens: [{ token_file: ${token_file}, role: read }] }
security: { enable_encryption: true, encryption_key: ${key}, previous_encryption_keys_file: ${fileWith(`${key}\nnone\n`)} }`;
    const { config } = await loadConfig(fileWith(text), { env: {} });
    expect(config.admin_api.tokens[0]?.token.reveal()).toBe('hunter2');
    expect(config.security.previous_encryption_keys.map((one) => one.reveal())).toEqual([key, 'none']);
  });

  it('and its file replace each other in a later source, and conflict in one', async () => {
    const api_key_file = fileWith('from the file');
    const direct = await load(
      { node_id: 'a', admin_api: { enable_auth: true, api_key_file: '/nowhere' } },
      { RAFT_ADMIN_API__API_KEY: 'x' },
    );
    expect(direct.admin_api.api_key?.reveal()).toBe('x');
    const filed = await load(
      { node_id: 'a', admin_api: { enable_auth: true, api_key: 'x' } },
      { RAFT_ADMIN_API__API_KEY_FILE: api_key_file },
    );
    expect(filed.admin_api.api_key?.reveal()).toBe('from the file');
    expect(
      await problemsOf({ node_id: 'a', admin_api: { enable_auth: true, api_key: 'x', api_key_file } }),
    ).toMatchObject([{ path: 'admin_api.api_key_file', rule: 'be left out when api_key is set' }]);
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
      admin_api: { enabled: false, enable_auth: true, api_key_file },
    };
    const node = await createNode(config, { stateMachine: new Sum(), env: {} });
    onTestFinished(() => node.stop());
    const reload = vi.spyOn(node, 'reload');
    node.watchConfig({ intervalMs: 10 });
    await vi.waitFor(() => expect(reload).toHaveResolved(), 20_000);
    writeFileSync(api_key_file, 'the second');
    await vi.waitFor(() => expect(reload).toHaveResolvedWith({ applied: ['admin_api.api_key'], restart: [] }), 20_000);
    expect(node.config.admin_api.api_key?.reveal()).toBe('the second');
  });
});

describe('a running node', () => {
  /** In one step, so that no poll finds the file empty. */
  function replace(file: string, text: string): void {
    writeFileSync(`${file}.new`, text);
    renameSync(`${file}.new`, file);
  }

  const [first, second, third] = ['a', 'b', 'c'].map((letter) => letter.repeat(40));

  async function running({ isWatched = true, tokens = [], ...more }) {
    const api_key_file = fileWith('the first key');
    const textWith = (tokens: object[]) =>
      JSON.stringify({
        node_id: 'a',
        transport: { type: 'memory' },
        storage: { type: 'memory' },
        admin_api: { bind_port: 0, enable_auth: true, api_key_file, tokens },
        ...more,
      });
    const file = fileWith(textWith(tokens));
    const lines: Line[] = [];
    const node = await createNode(file, { stateMachine: new Sum(), env: {}, logger: recordingLogger(lines) });
    onTestFinished(() => node.stop());
    if (isWatched) node.watchConfig({ intervalMs: 10 });
    await node.start();
    const url = lines.find(({ message }) => message === 'serving administrators')?.fields.url;
    let rounds = 0;
    return {
      node,
      file,
      lines,
      setTokens: (tokens: object[]) => replace(file, textWith(tokens)),
      accepts: async (token: string) => (await statusOf(`${url}/status`, token)) === 200,
      errors: () => lines.filter(({ level }) => level === 'error').map(({ fields }) => String(fields.err)),
      check: async () => (await node.healthCheck()).checks.find(({ name }) => name === 'config-reload'),
      /** Waits for several more polls, by changing another secret. */
      async polls(count: number) {
        for (let i = 0; i < count; i++) {
          const text = `key ${rounds++}`;
          replace(api_key_file, text);
          await eventually(() => expect(node.config.admin_api.api_key?.reveal()).toBe(text));
        }
      },
    };
  }

  it('follows the file of a token that a reload has added, and that arrives later', async () => {
    const { setTokens, accepts, errors, polls } = await running({});
    const token_file = join(temporaryDirectory(), 'token');
    setTokens([{ role: 'read', token_file }]);
    await eventually(() => expect(errors()).not.toEqual([]));
    await polls(5);
    replace(token_file, first);
    await eventually(async () => expect(await accepts(first)).toBe(true));
    replace(token_file, second);
    await eventually(async () => expect(await accepts(second)).toBe(true));
    expect(await accepts(first)).toBe(false);
    expect(errors()).toEqual([expect.stringContaining('which does not exist')]);
  });

  it('follows a token without watchConfig, and takes nothing else from the configuration file', async () => {
    const token_file = fileWith(first);
    const { node, setTokens, accepts, errors } = await running({
      isWatched: false,
      tokens: [{ role: 'read', token_file }],
    });
    await node.updateConfig({ heartbeatIntervalMs: 200 });
    setTokens([{ role: 'read', token: third }]);
    replace(token_file, second);
    await eventually(async () => expect(await accepts(second)).toBe(true));
    expect([await accepts(first), await accepts(third)]).toEqual([false, false]);
    expect(node.config.raft.heartbeat_interval).toBe(200);
    rmSync(token_file);
    await eventually(() =>
      expect(errors()).toEqual([expect.stringMatching(/tokens\[0\].token_file .* does not exist/)]),
    );
  }, 60_000);

  it.each([
    ['is empty', (file: string) => replace(file, '')],
    ['does not exist', (file: string) => rmSync(file)],
    ['is masked', (file: string) => replace(file, '***')],
  ])('keeps a token whose file %s, says so once, and follows the others', async (problem, spoil) => {
    const token_file = fileWith(first);
    const { accepts, errors, polls } = await running({ tokens: [{ role: 'read', token_file }] });
    spoil(token_file);
    await eventually(() => expect(errors()).not.toEqual([]));
    await polls(5);
    expect(await accepts(first)).toBe(true);
    replace(token_file, second);
    await eventually(async () => expect(await accepts(first)).toBe(false));
    expect(errors()).toEqual([expect.stringContaining(problem)]);
  });

  it('follows a token while the configuration file has an error, and while another file never rests', async () => {
    const token_file = fileWith(first);
    const restless = fileWith(third);
    const tokens = [token_file, restless].map((token_file) => ({ role: 'read', token_file }));
    const { file, accepts } = await running({ tokens });
    replace(file, 'node_id: [');
    let writes = 0;
    const timer = setInterval(() => replace(restless, third + writes++), 1);
    try {
      replace(token_file, second);
      await eventually(async () => expect(await accepts(first)).toBe(false));
    } finally {
      clearInterval(timer);
    }
  });

  it('takes two tokens that are swapped one after the other', async () => {
    const files = [fileWith(first), fileWith(second)];
    const { node, errors } = await running({ tokens: files.map((token_file) => ({ role: 'read', token_file })) });
    replace(files[0], second);
    await eventually(() => expect(errors()).toEqual([expect.stringContaining('differ from each other')]));
    replace(files[1], first);
    await eventually(() =>
      expect(node.config.admin_api.tokens.map(({ token }) => token.reveal())).toEqual([second, first]),
    );
  });

  it('follows the other tokens while one is the same as another', async () => {
    const files = [fileWith(first), fileWith(second)];
    const { errors, polls } = await running({ tokens: files.map((token_file) => ({ role: 'read', token_file })) });
    replace(files[0], second);
    await eventually(() => expect(errors()).not.toEqual([]));
    await polls(3);
    expect(errors()).toEqual([expect.stringContaining('differ from each other')]);
  });

  it('logs each edit that a deleted file holds up, and is degraded until the edits are applied', async () => {
    const [retired, leaked] = [first, second].map((token) => ({ role: 'read', token_file: fileWith(token) }));
    const { setTokens, accepts, errors, polls, check } = await running({ tokens: [retired, leaked] });
    expect(await check()).toBeUndefined();
    rmSync(retired.token_file);
    await eventually(() => expect(errors()).toHaveLength(1));
    // The second write has the same text, and so is no edit.
    for (let i = 0; i < 2; i++) {
      setTokens([retired]);
      await eventually(() => expect(errors()).toHaveLength(2));
      await polls(3);
    }
    expect([errors().length, await accepts(second), (await check()).level]).toEqual([2, true, 'degraded']);
    setTokens([]);
    await eventually(async () => expect([await accepts(second), await check()]).toEqual([false, undefined]));
  });

  it('logs a rejected edit again if it returns after a valid one', async () => {
    const { file, setTokens, errors, check } = await running({});
    for (const count of [1, 2]) {
      replace(file, 'node_id: [');
      await eventually(() => expect(errors()).toHaveLength(count));
      setTokens([]);
      await eventually(async () => expect(await check()).toBeUndefined());
    }
  });

  it('logs a rejected secret while the configuration file has an error of its own', async () => {
    const token_file = fileWith(first);
    const { file, errors, polls } = await running({ tokens: [{ role: 'read', token_file }] });
    replace(file, 'node_id: [');
    await eventually(() => expect(errors()).toHaveLength(1));
    replace(token_file, '');
    await eventually(() => expect(errors()).toHaveLength(2));
    await polls(3);
    expect(errors().slice(1)).toEqual([expect.stringContaining('is empty')]);
  });

  it.each([
    ['is empty', ''],
    ['is the same as another', second],
  ])('is degraded without watchConfig while a token %s', { tags: ['variant'], timeout: 60_000 }, async (_, text) => {
    const tokens = [first, second].map((token) => ({ role: 'read', token_file: fileWith(token) }));
    const { check } = await running({ isWatched: false, tokens });
    replace(tokens[0].token_file, text);
    await expect.poll(check).toMatchObject({ level: 'degraded', message: expect.stringContaining('admin_api.tokens') });
    replace(tokens[0].token_file, third);
    await expect.poll(check).toBeUndefined();
  });

  it('is degraded from a rejected reload to the next that is applied, but not by a dry run', async () => {
    const { node, file, setTokens, check } = await running({ isWatched: false });
    replace(file, 'node_id: [');
    await expect(node.checkReload()).rejects.toThrow();
    expect(await check()).toBeUndefined();
    await expect(node.reload()).rejects.toThrow();
    expect(await check()).toMatchObject({ level: 'degraded', message: expect.stringContaining('the last reload was') });
    setTokens([]);
    await node.reload();
    expect(await check()).toBeUndefined();
  });

  it.each([true, false])(
    'is not degraded by a deleted key file until that holds up an edit (watched: %s)',
    async (isWatched) => {
      const security = { enable_encryption: true, encryption_key_file: fileWith(key) };
      const { node, errors, polls, check, setTokens } = await running({
        isWatched,
        security,
        tokens: [{ role: 'read', token: first }],
      });
      rmSync(security.encryption_key_file);
      await eventually(() => expect(errors()).toHaveLength(1));
      if (isWatched) await polls(2);
      expect(await check()).toBeUndefined();
      setTokens([]);
      await expect(node.reload()).rejects.toThrow('does not exist');
      expect(await check()).toMatchObject({ level: 'degraded' });
    },
  );

  it("reports the worse of its own check and an application's check named config-reload", async () => {
    const { node, file, check } = await running({ isWatched: false });
    let level: 'healthy' | 'unhealthy' = 'healthy';
    const remove = node.addHealthCheck('config-reload', () => ({ level, message: 'mine' }));
    expect(await check()).toMatchObject({ level, message: 'mine' });
    replace(file, 'node_id: [');
    await expect(node.reload()).rejects.toThrow();
    expect(await check()).toMatchObject({ level: 'degraded' });
    level = 'unhealthy';
    expect(await check()).toMatchObject({ level, message: 'mine' });
    remove();
    expect(await check()).toMatchObject({ level: 'degraded' });
  });

  it('logs a rejected change once if the application has wrapped reload', async () => {
    const { node, file, errors } = await running({});
    const reload = node.reload.bind(node);
    const wrapper = vi.spyOn(node, 'reload').mockImplementation(() => Promise.resolve().then(reload));
    replace(file, 'node_id: [');
    await eventually(() => expect(wrapper.mock.calls.length).toBeGreaterThan(5));
    expect(errors()).toHaveLength(1);
  });

  it('follows a token whose own reload is the first to be rejected', async () => {
    const { node, lines, polls } = await running({});
    await eventually(() => expect(lines.map(({ message }) => message)).toContain('the configuration was reloaded'));
    const reload = vi.spyOn(node, 'reload').mockRejectedValue(new Error('rejected'));
    await polls(1);
    expect(reload).toHaveBeenCalled();
  });

  it.each([
    [0, 12],
    [50, 4],
  ])('with %i more files of secrets tries a rejected change %i times in 12 seconds', async (length, retries) => {
    const tokens = Array.from({ length }, (_, i) => ({ role: 'read', token_file: fileWith(first + i) }));
    const { node } = await running({ isWatched: false, tokens });
    const reload = vi.spyOn(node, 'reload').mockRejectedValue(new Error('rejected'));
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
    onTestFinished(() => void vi.useRealTimers());
    node.watchConfig();
    await vi.advanceTimersByTimeAsync(1_000 + 12_000);
    expect(reload).toHaveBeenCalledTimes(1 + retries);
  });

  it.each(['cluster_secret', 'encryption_key', 'previous_encryption_keys'])(
    'warns once for each reload that a new %s needs a restart',
    async (name) => {
      const file = fileWith(key);
      const encrypted = { enable_encryption: true, encryption_key_file: fileWith('ef'.repeat(32)) };
      const { node, lines, polls } = await running({ security: { ...encrypted, [`${name}_file`]: file } });
      await eventually(() => expect(lines.map(({ message }) => message)).toContain('the configuration was reloaded'));
      const warned = () =>
        lines.filter(({ message }) => message.includes('after a restart')).map(({ fields }) => fields.restart);
      await polls(2);
      expect(warned()).toEqual([]);
      replace(file, 'cd'.repeat(32));
      await eventually(() => expect(warned()).not.toEqual([]));
      const reload = vi.spyOn(node, 'reload');
      await polls(3);
      expect(reload).toHaveBeenCalledTimes(3);
      expect(warned()).toEqual(Array(4).fill([`security.${name}`]));
    },
  );

  it("warns that a registry's new certificate needs a restart", async () => {
    const ca_file = fileWith('one');
    const lines: Line[] = [];
    const config = {
      node_id: 'a',
      bind_addr: 'host',
      transport: { type: 'memory' },
      storage: { type: 'memory' },
      admin_api: { enabled: false, enable_auth: true, api_key_file: fileWith('first') },
      discovery: { type: 'consul', service_name: 's', endpoints: ['https://127.0.0.1:1'], ca_file },
    } as const;
    const node = await createNode(config, { stateMachine: new Sum(), env: {}, logger: recordingLogger(lines) });
    onTestFinished(() => node.stop());
    node.watchConfig({ intervalMs: 10 });
    let writes = 0;
    await vi.waitFor(
      () => {
        replace(ca_file, `version ${writes++}`);
        expect(lines).toContainEqual(
          expect.objectContaining({ level: 'warn', fields: { restart: ['discovery.ca_file'] } }),
        );
      },
      { timeout: 20_000, interval: 200 },
    );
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
