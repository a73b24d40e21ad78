import { type Config, loadConfig } from '@raft/config';
import { expect, it } from 'vitest';

const peer = (id: string) => ({ id, address: id, port: 1 });

it.each<[string, Omit<Config, 'node_id'>]>([
  ['raft.election_timeout_min is 300ms, but should be at least five times', { raft: { election_timeout_min: 300 } }],
  ['peers should have an odd number', { peers: [peer('a'), peer('b')] }],
  ['storage.sync_writes is false, but should be true', { storage: { sync_writes: false } }],
  ['storage.type is memory, but should not be', { storage: { type: 'memory' } }],
  ['storage.type is badger, but should be level', { storage: { type: 'badger' } }],
  ['storage.type is boltdb, but should be lmdb', { storage: { type: 'boltdb' } }],
  ['storage.type is pebble, but should be rocksdb', { storage: { type: 'pebble' } }],
  ['security.skip_verify is true, but should be false', { security: { skip_verify: true } }],
  ['security.allow_unauthenticated is true, but should', { security: { allow_unauthenticated: true } }],
  [
    'security.previous_cluster_secrets should be removed',
    { security: { cluster_secret: 'new', previous_cluster_secrets: ['old'] } },
  ],
  ['peers should have a host name', { peers: [{ ...peer('a'), address: '0.0.0.0' }] }],
  ...['0.0.0.0', '::', '0:0:0:0:0:0:0:0'].map((host) => ['but should have a host name', { advertise_addr: host }]),
  ['app_url is http://0.0.0.0:3000, but should have a host', { app_url: 'http://0.0.0.0:3000' }],
  ['admin_api.advertise_url is http://[::]:1, but should', { admin_api: { advertise_url: 'http://[::]:1' } }],
  ['etcd_api.advertise_url is http://0:1, but should', { etcd_api: { advertise_url: 'http://0:1' } }],
])('%s', async (message, config) => {
  const { warnings } = await loadConfig({ node_id: 'a', ...config }, { env: {} });
  expect(warnings.map((warning) => warning.message)).toEqual([expect.stringContaining(message)]);
});

it('there is none for a configuration of defaults', async () => {
  expect((await loadConfig({ node_id: 'a' }, { env: {} })).warnings).toEqual([]);
});
