import { type GroupConfig, group, key, optionalKey, secretFileKey } from '../schema/key.js';
import { tuningKeys } from '../schema/tuning-keys.js';
import { choice, count, duration, flag, path, secret, size, text } from '../schema/value-type.js';

const KiB = 1_024;
const MiB = 1_024 * KiB;
const maxBufferBytes = 0x7fffffff;

/** The storage types of Forge's consensus extension, and the similar store that each selects here. */
export const storageAliases = { badger: 'level', boltdb: 'lmdb', pebble: 'rocksdb' } as const;

const storageTypes = ['sqlite', 'level', 'rocksdb', 'lmdb', 'postgres', 'memory'] as const;
const aliases = ['badger', 'boltdb', 'pebble'] as const satisfies readonly (keyof typeof storageAliases)[];

const sqlite = group('Only for `type: sqlite`.', {
  driver: optionalKey('The SQLite library.', choice(['node:sqlite', 'better-sqlite3', 'sqlite3']), {
    otherwise: 'the first that can be loaded',
  }),
  worker_thread: key(
    'Whether SQLite runs in a worker thread, where a stalled disk cannot block the event loop. `auto`: if syncs are slow at the start.',
    choice(['auto', 'always', 'never']),
    'auto',
  ),
  page_cache: key('Bytes of the database kept in memory.', size({ min: 64 * KiB }), 16 * MiB),
  mmap_size: key('Bytes of the file that are read through a memory map.', size({ max: 0x7fff0000 }), 0),
  wal_checkpoint_size: key(
    'Bytes of the write-ahead log that trigger a checkpoint into the database.',
    size({ min: 64 * KiB }),
    4 * MiB,
  ),
});

/** LevelDB and RocksDB have the same keys. */
const mergeTree = (type: string) =>
  group(`Only for \`type: ${type}\`.`, {
    cache_size: key('Bytes of the database kept in memory.', size({ min: 64 * KiB, max: maxBufferBytes }), 16 * MiB),
    write_buffer: key(
      'Bytes buffered in memory before they are flushed to a sorted file. Larger is faster under load, but slower to start after a crash.',
      size({ min: 64 * KiB, max: maxBufferBytes }),
      16 * MiB,
    ),
  });

const lmdb = group('Only for `type: lmdb`.', {
  map_size: key('The initial size of the memory map. It grows automatically.', size({ min: MiB }), 256 * MiB),
});

const postgres = group('Only for `type: postgres`.', {
  dsn: optionalKey(
    'The connection URL: `postgres://user:password@host/database`.',
    secret('an address that begins with postgres://', /^postgres(ql)?:\/\//),
  ),
  dsn_file: secretFileKey('dsn'),
  schema: optionalKey(
    'The schema of this node. Each node needs its own schema.',
    text('a name of at most 63 bytes', /^[^\0]{1,63}$/),
    {
      otherwise: '`raft_` and the `node_id`',
    },
  ),
  timeout: key(
    'How long the server may be unreachable or read-only before a write fails and the node stops.',
    duration({ min: 100, max: 3_600_000 }),
    30_000,
  ),
  lock_timeout: key(
    'How long a start waits for the lock of a process that has died. `joinCluster` tries until it has the lock, and defaults to 500ms for each try.',
    duration({ max: 3_600_000 }),
    15_000,
  ),
});

export const storage = group('Where the log, the votes and the snapshots of this node are kept.', {
  type: key(
    'The store. `memory` loses all data when the process exits. `badger`, `boltdb` and `pebble` are aliases of ' +
      '`level`, `lmdb` and `rocksdb`. Without this key, `raft start` takes LevelDB if its data are in `path`.',
    choice([...storageTypes, ...aliases], {
      leveldb: 'level',
      postgresql: 'postgres',
      sqlite3: 'sqlite',
      inmemory: 'memory',
    }),
    'sqlite',
  ),
  path: key(
    'The directory of the store, on a local disk. It is created if missing, and must not be shared between nodes. `postgres` and ' +
      '`memory` need none.',
    path(),
    './data/consensus',
  ),
  ...tuningKeys('storage', {
    disk_reserve:
      'Writes are rejected while less than this is free on the disk. At most a quarter of the disk; 0 turns it off.',
    sync_writes:
      '`false`: a power cut loses acknowledged writes, which Raft does not survive. For tests. Only SQLite gets ' +
      'faster: the other stores sync every batch anyway.',
  }),
  max_batch_size: key(
    'The maximum entries per write; the smaller of this and `raft.replication_batch_size` applies.',
    count({ min: 1 }),
    5_000,
  ),
  ...tuningKeys('storage', {
    max_batch_delay: { about: 'How long a write waits for more entries. 0: no wait.', max: 1_000 },
  }),
  compact_on_start: key('Return free space to the file system at every start.', flag(), false),
  sqlite,
  level: mergeTree('level'),
  rocksdb: mergeTree('rocksdb'),
  lmdb,
  postgres,
});

export type StorageConfig = GroupConfig<typeof storage>;
