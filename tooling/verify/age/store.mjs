/** A member on one store, which has its default options. Each round is a cycle of writes, a snapshot and the compaction of the log. */
// biome-ignore assist/source/organizeImports: the timers are counted from this import on.
import { bytesIn, processFigures } from './figures.mjs';
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { MemoryNetwork, memoryTransport, RaftNode, rawCodec } from '@raft/core';
import { levelStorage } from '@raft/storage-level';
import { lmdbStorage } from '@raft/storage-lmdb';
import { postgresStorage } from '@raft/storage-postgres';
import { sqliteStorage } from '@raft/storage-sqlite';
import { serve } from '../../processes/serve.mjs';
import { runPostgresTool } from '../../services/index.mjs';
import { seeded } from './random.mjs';

const MiB = 1024 * 1024;
/** Autovacuum comes once a minute, so a third of the rounds must last longer than that. */
const postgresRoundMs = 4_000;
const patiently = { timeoutMs: 120_000 };

/** `place` is a folder, or a DSN. @type {Record<string, (place: string) => import('@raft/core').Storage>} */
const stores = {
  // By default, each start decides on a thread by timing the disk, and the figures would jump.
  sqlite: (place) => sqliteStorage({ path: join(place, 'raft.db'), workerThread: 'never' }),
  level: (path) => levelStorage({ path }),
  rocksdb: (path) => levelStorage({ path, engine: 'rocksdb' }),
  lmdb: (place) => lmdbStorage({ path: join(place, 'raft.lmdb') }),
  postgres: (dsn) => postgresStorage({ dsn, schema: 'age' }),
};

const { part, place, seed } = JSON.parse(String(process.env.RAFT_AGE_PLAN));
const random = seeded(seed);
/** LevelDB and RocksDB free space in steps of about 64 MiB, and a third of the rounds must have two of those. */
const stateBytes = part === 'level' || part === 'rocksdb' ? 2 * MiB : MiB / 2;
const logBytesPerRound = 2.5 * stateBytes;
/** LevelDB frees a short log by itself, because that is deleted before it reaches the deeper levels. */
const trailingBytes = part === 'level' ? 64 * MiB : stateBytes / 2;
let written = 0;
let applied = 0;

/** Its state is the number of commands, and a constant amount of noise. */
const stateMachine = {
  apply: () => void applied++,
  query: () => applied,
  async *snapshot() {
    const state = random.bytes(stateBytes);
    state.writeUInt32LE(applied);
    yield state;
  },
  /** @param {AsyncIterable<Uint8Array>} snapshot */
  async restore(snapshot) {
    const chunks = [];
    for await (const chunk of snapshot) chunks.push(chunk);
    applied = Buffer.concat(chunks).readUInt32LE();
  },
};

async function start() {
  applied = 0;
  const node = new RaftNode({
    nodeId: 'a',
    peers: [{ id: 'a', address: 'memory', port: 1 }],
    stateMachine: { ...stateMachine },
    codec: rawCodec,
    storage: /** @type {(typeof stores)[string]} */ (stores[part])(place),
    transport: memoryTransport({ network: new MemoryNetwork(), port: 1 }),
    trailingBytes,
    logCacheBytes: MiB,
    diskStallTimeoutMs: patiently.timeoutMs,
    loopStallTimeoutMs: patiently.timeoutMs,
  });
  await node.start();
  assert.equal((await node.read(null, patiently)).value, written, 'the commands after a restart');
  return node;
}

/** The server's write-ahead log is left out: `max_wal_size` bounds it. */
async function bytesInPostgres() {
  const query = "SELECT sum(pg_total_relation_size(relid)) FROM pg_stat_user_tables WHERE schemaname = 'age'";
  return Number(await runPostgresTool('psql', ['-XAtc', query, place]));
}

let member = start();

serve({
  /** @param {number} round */
  async round(round) {
    const paced = sleep(part === 'postgres' ? postgresRoundMs : 0);
    const node = await member;
    for (let bytes = 0; bytes < logBytesPerRound;) {
      const commands = Array.from({ length: 64 }, () => random.bytes(1 + random.below(2 ** (8 + random.below(9)))));
      await Promise.all(commands.map((command) => node.apply(command, patiently)));
      written += commands.length;
      bytes += commands.reduce((sum, command) => sum + command.length, 0);
    }
    await node.snapshot(patiently);
    const diskBytes = part === 'postgres' ? await bytesInPostgres() : bytesIn(place);
    const figures = { diskBytes, ...(await processFigures()) };
    // No run of the member writes enough by itself to make LevelDB's store free space.
    if (round % 4 === 0) {
      await node.stop();
      member = start();
      await member;
    }
    await paced;
    return figures;
  },
});
