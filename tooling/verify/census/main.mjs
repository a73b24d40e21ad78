/** The census of one store, in a process of its own so that a crash is seen. Prints its figures as JSON. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { runStorageCensus, runTornWrites } from '@raft/testing/storage';
import { stores } from './stores.mjs';

const [name, copies, seed, cuts] = /** @type {[keyof typeof stores, ...string[]]} */ (process.argv.slice(2));
const script = fileURLToPath(new URL('child.mjs', import.meta.url));
const files = name === 'lmdb' ? { log: /\.mdb$/, commitBytes: 8_192 } : { log: /(-wal|\.log)$/ };

/** @type {import('@raft/testing/storage').StorageSubject<string>} */
const subject = {
  name,
  setup: () => mkdtempSync(join(tmpdir(), 'raft-census-')),
  storage: stores[name],
  teardown: (place) => rmSync(place, { recursive: true }),
  capabilities: {
    child: (place) => ({ script, args: [name, place] }),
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
