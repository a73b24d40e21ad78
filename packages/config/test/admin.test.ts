import { writeFileSync } from 'node:fs';
import { createNode } from '@raft/config';
import { expect, it, onTestFinished } from 'vitest';
import { type Line, recordingLogger } from '../../../tooling/vitest/recording-logger.ts';
import { Sum } from '../../../tooling/vitest/sum.ts';
import { listener, serving, statusOf } from './support/admin.js';
import { fileWith } from './support/files.js';

const textWith = (token: string, beat: number): string => `
  consensus:
    node_id: a
    raft: { heartbeat_interval: ${beat}ms }
    transport: { type: memory }
    storage: { type: memory }
    security: { cluster_secret: known to every node }
    admin_api: { bind_port: 0, enable_auth: true, api_key: ${token} }
`;

it('the admin API shows the configuration without secrets, and reloads it, tokens included', async () => {
  const file = fileWith(textWith('first', 100));
  const lines: Line[] = [];
  const node = await createNode(file, { env: {}, stateMachine: new Sum(), logger: recordingLogger(lines) });
  onTestFinished(() => node.stop());
  await node.start();
  const url = lines.find(({ message }) => message === 'serving administrators')?.fields.url;
  const ask = async (path: string, method: string): Promise<unknown> =>
    (await fetch(`${url}${path}`, { method, headers: { authorization: 'Bearer first' } })).json();
  const shown = await ask('/config', 'GET');
  expect(shown).toMatchObject({ raft: { heartbeat_interval: '100ms' }, security: { cluster_secret: '***' } });
  writeFileSync(file, textWith('second', 120));
  expect(await ask('/config/reload', 'POST')).toEqual({
    applied: ['raft.heartbeat_interval', 'admin_api.api_key'],
    restart: [],
  });
  expect([await statusOf(`${url}/status`, 'first'), await statusOf(`${url}/status`, 'second')]).toEqual([401, 200]);
  expect(JSON.stringify(lines)).not.toMatch(/known to every node|first|second/);
});

it('the advertised admin URL reaches the routes', async () => {
  const { port } = await listener().then(async (free) => free[Symbol.asyncDispose]().then(() => free));
  const { node, url } = await serving({ bind_port: port });
  const [self] = node.clusterInfo().nodes;
  expect(self?.adminUrl).toBe(url);
  expect(await statusOf(`${self?.adminUrl}/status`)).toBe(200);
});
