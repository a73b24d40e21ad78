/** The census of one store, in a process of its own so that a crash is seen. Prints its figures as JSON. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { runStorageCensus, runTornWrites } from '@raft/testing/storage';
import { storageFactory } from './subject.mjs';

/** @typedef {import('../../bench/subjects/storage/backends.mjs').BackendName} BackendName */

const [name, script, copies, seed, cuts] = /** @type {[BackendName, string, string, string, string]} */ (
  process.argv.slice(2)
);
const files = name === 'lmdb' ? { log: /\.mdb$/, commitBytes: 8_192 } : { log: /(-wal|\.log)$/ };

/** @type {import('@raft/testing/storage').StorageSubject<string>} */
const subject = {
  name,
  setup: () => mkdtempSync(join(tmpdir(), 'raft-census-')),
  storage: await storageFactory(name, 'plain'),
  teardown: (place) => rmSync(place, { recursive: true }),
  capabilities: {
    child: (place) => ({ script, args: [name, 'plain', place] }),
    layout: (directory) => ({ directory, ...files }),
  },
};
const options = { copies: Number(copies), seed: Number(seed) };
const figures = {
  kill: await runStorageCensus(subject, { after: 'kill', ...options }),
  close: await runStorageCensus(subject, { after: 'close', ...options }),
  torn: await runTornWrites(subject, { cuts: Number(cuts) }),
};
process.stdout.write(JSON.stringify(figures));
