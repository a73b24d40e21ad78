import { type Config, loadConfig } from '@raft/config';
import { describeConfig } from '@raft/config/internal';
import { expect, it } from 'vitest';

const secrets: Config = {
  node_id: 'a',
  cluster_id: 'c',
  security: {
    cluster_secret: 'hunter2 and more',
    enable_encryption: true,
    encryption_key: 'ab'.repeat(32),
    previous_encryption_keys: ['ab'.repeat(32)],
  },
  discovery: { type: 'consul', token: 'hunter2', endpoints: ['http://me:hunter2@consul:8500'] },
  bind_addr: '10.0.0.1',
  admin_api: { enable_auth: true, api_key: 'hunter2', tokens: [{ token: 'hunter2 too', role: 'read' }] },
};

it('a configuration is shown in file notation, with defaults and without secrets', async () => {
  const shown = describeConfig((await loadConfig(secrets, { env: {} })).config);
  expect(shown).toMatchObject({
    node_id: 'a',
    raft: { heartbeat_interval: '150ms', log_cache_size: '64MiB', max_clock_drift: '1%', trailing_logs: 10_000 },
    security: { cluster_secret: '***', previous_encryption_keys: ['***'] },
    discovery: { token: '***', endpoints: ['http://***@consul:8500'] },
    admin_api: { api_key: '***', tokens: [{ token: '***', role: 'read' }] },
  });
  expect(JSON.stringify(shown)).not.toMatch(/hunter2|abab/);
});

it('a shown configuration without secrets loads unchanged', async () => {
  const peers = [{ id: 'a', address: 'host', port: 7000 }];
  const { config } = await loadConfig({ node_id: 'a', peers, raft: { heartbeat_interval: '70ms' } }, { env: {} });
  // The return type is a plain tree, not `Config`.
  const again = await loadConfig(describeConfig(config) as Config, { env: {} });
  expect(again.config).toEqual(config);
});
