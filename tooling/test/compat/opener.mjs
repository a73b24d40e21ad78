/**
 * Opens a store from the build, in a worker thread or a process, and reports `open` or the error's code. A process keeps it open
 * until its input ends. `library` opens it as the releases without an owner file do: with the library's lock alone.
 *
 *   node opener.mjs store|library ENGINE PATH
 */
import { once } from 'node:events';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { parentPort } from 'node:worker_threads';
import { loaderOf } from '../../compat/checkout.mjs';
import { root } from '../../scripts/lib/workspace.mjs';

const [how, engine, path] = process.argv.slice(2);
const load = loaderOf(root);
const library = (folder, name) => createRequire(join(root, 'packages', folder, 'package.json'))(name);

async function openLibrary() {
  if (engine === 'sqlite') {
    const Database = library('storage-sqlite', 'better-sqlite3');
    return new Database(path, { timeout: 0 }).exec('PRAGMA locking_mode = EXCLUSIVE; BEGIN EXCLUSIVE; COMMIT');
  }
  const Level =
    engine === 'leveldb'
      ? library('storage-level', 'classic-level').ClassicLevel
      : library('storage-level', '@nxtedition/rocksdb').RocksLevel;
  const database = new Level(path);
  await database.open();
  return database;
}

async function openStore() {
  let storage;
  if (engine === 'sqlite') storage = (await load('storage-sqlite/index')).sqliteStorage({ path });
  else if (engine === 'lmdb') storage = (await load('storage-lmdb/index')).lmdbStorage({ path });
  else storage = (await load('storage-level/index')).levelStorage({ path, engine });
  await storage.open();
  return storage;
}

let opened;
let outcome = 'open';
try {
  opened = await (how === 'library' ? openLibrary() : openStore());
} catch (error) {
  outcome = `${error.code} ${error.message} ${error.cause?.message ?? ''}`;
}
if (parentPort !== null) parentPort.postMessage(outcome);
else {
  process.stdout.write(outcome);
  await once(process.stdin.resume(), 'end');
}
await opened?.close();
