import { expect, it } from 'vitest';
import { loadConfig } from '../src/load.js';
import { adminLimitsOf, etcdLimitsOf } from '../src/node/server-limits.js';

async function optionsFor(admin_api, etcd_api) {
  const { config } = await loadConfig({ node_id: 'a', admin_api, etcd_api }, { env: {} });
  return [adminLimitsOf(config), etcdLimitsOf(config)];
}

it('the limits of the servers reach them, and those that follow the heap are left to them', async () => {
  const [admin, etcd] = await optionsFor(
    { max_buffered_bytes: '4MiB', max_connection_buffered_bytes: '1MiB' },
    {
      max_buffered_bytes: '8MiB',
      max_connection_buffered_bytes: '2MiB',
      max_connections: 1,
      max_streams: 2,
      max_watchers: 3,
    },
  );
  expect(admin).toMatchObject({ maxBufferedBytes: 2 ** 22, maxConnectionBufferedBytes: 2 ** 20 });
  expect(etcd).toMatchObject({
    maxBufferedBytes: 2 ** 23,
    maxConnectionBufferedBytes: 2 ** 21,
    maxConnections: 1,
    maxStreams: 2,
    maxWatchers: 3,
  });
  const names = (await optionsFor({}, {})).flatMap(Object.keys);
  expect(names.filter((name) => /Buffered|Watchers/.test(name))).toEqual([]);
});
