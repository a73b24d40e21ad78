import { configReference } from '@raft/config/internal';
import { describe, expect, it } from 'vitest';
import { adminApi, adminTls } from './keys/admin-api.js';
import { advanced } from './keys/advanced.js';
import { autopilot } from './keys/autopilot.js';
import { level, lmdb, postgres, rocksdb } from './keys/backends.js';
import { backup } from './keys/backup.js';
import { discovery } from './keys/discovery.js';
import { election } from './keys/election.js';
import { etcdApi, etcdTls } from './keys/etcd-api.js';
import { events } from './keys/events.js';
import { health } from './keys/health.js';
import { map, mapHistory } from './keys/map.js';
import { node } from './keys/node.js';
import { logging, metrics, tracing } from './keys/observability.js';
import type { Observation } from './keys/observation.js';
import { raft } from './keys/raft.js';
import { resilience } from './keys/resilience.js';
import { security } from './keys/security.js';
import { sqlite, storage } from './keys/storage.js';
import { transport } from './keys/transport.js';

/** The test of each key's effect, by group. */
const observations: Readonly<Record<string, Readonly<Record<string, Observation>>>> = {
  '': node,
  raft,
  transport,
  discovery,
  resilience,
  autopilot,
  storage,
  'storage.sqlite': sqlite,
  'storage.level': level,
  'storage.rocksdb': rocksdb,
  'storage.lmdb': lmdb,
  'storage.postgres': postgres,
  map,
  'map.history': mapHistory,
  backup,
  election,
  health,
  security,
  events,
  advanced,
  admin_api: adminApi,
  'admin_api.tls': adminTls,
  etcd_api: etcdApi,
  'etcd_api.tls': etcdTls,
  'observability.metrics': metrics,
  'observability.tracing': tracing,
  'observability.logging': logging,
};

const groups = configReference();

describe.each(groups)('$path', ({ path, keys }) => {
  const observed = observations[path] ?? {};
  const paths = keys.map((key) => key.path).filter((key) => !key.includes('[]'));
  const names = paths.map((key) => key.slice(path === '' ? 0 : path.length + 1));

  for (const [name, [says, test]] of Object.entries(observed)) it(`${name}: ${says}`, test);

  it('has an observation for every key', () => {
    expect(Object.keys(observed).sort()).toEqual(names.sort());
  });
});
