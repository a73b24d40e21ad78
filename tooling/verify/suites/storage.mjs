/**
 * Every store, plain and encrypted: the kit's cases, a process killed again and again while it writes, and the speed beside
 * the library used directly. And the packages that need no compiler, installed where there is none.
 *
 *   npm run verify -- storage [--kills 200] [--seconds 3] [--only lmdb,postgres]
 */
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { formatTable } from '../../bench/report/table.mjs';
import { backendNames } from '../../bench/subjects/storage/backends.mjs';
import { measureStorages, tableOf } from '../../bench/suites/storage.mjs';
import { checkArguments, forms, readArguments, rejectArguments } from '../../scripts/lib/arguments.mjs';
import { finished } from '../lib/programs.mjs';
import { bundleChildren } from '../storage/children.mjs';
import { installWithoutCompiler } from '../storage/install.mjs';

/** @typedef {import('../../bench/subjects/storage/backends.mjs').BackendName} BackendName */

/** What an embedded store must reach of its library's speed, in batches of 128 records of 256 bytes. */
const leastRatio = 0.7;

/** What the stores must answer where the packages are installed, but not the library of RocksDB. */
const answers = { leveldb: /^world$/, lmdb: /^world$/, rocksdb: /npm install @nxtedition\/rocksdb/ };

/** @param {{ root: string, args: string[], log: (line: string) => void }} context */
export async function run({ root, args, log }) {
  const usage = 'usage: npm run verify -- storage [--kills N] [--seconds S] [--only STORE,...]';
  const { values } = readArguments(usage, {
    args,
    options: {
      kills: { type: 'string', default: '200' },
      seconds: { type: 'string', default: '3' },
      only: { type: 'string', default: backendNames.join(',') },
    },
  });
  checkArguments({ kills: values.kills }, forms.count, usage);
  checkArguments({ seconds: values.seconds }, forms.positive, usage);
  if (!values.only.split(',').every((name) => backendNames.some((known) => known === name)))
    rejectArguments(`--only takes some of ${backendNames.join(',')}`, usage);
  const names = backendNames.filter((name) => values.only.split(',').includes(name));
  const folder = join(root, '.cache', 'verify-storage');
  const stores = await proveAll(names, { root, folder, kills: values.kills, log });
  const withoutCompiler = await installWithoutCompiler();
  log(`installed without a compiler: ${JSON.stringify(withoutCompiler)}`);
  const isInstallable = Object.entries(answers).every(([name, answer]) => answer.test(withoutCompiler[name] ?? ''));
  const speed = await measureStorages(names, { folder, durationMs: 1_000 * Number(values.seconds), log: () => {} });
  log(formatTable(tableOf(speed)));
  const slow = speed.filter(({ name, records, ratio }) => name !== 'postgres' && records === 128 && ratio < leastRatio);
  const failed = stores.filter(({ failures }) => failures.length > 0);
  return {
    passed: failed.length === 0 && slow.length === 0 && isInstallable,
    leastRatio,
    slow: slow.map(({ name }) => name),
    stores,
    withoutCompiler,
    speed,
  };
}

/** Stores tested in parallel. Each mostly waits for its disk and for new processes. */
const lanes = 4;

/**
 * Each store gets its own process: some block the event loop, and child processes inherit LevelDB's open files, which
 * then keep their space on a full disk.
 * @param {readonly BackendName[]} names
 * @param {{ root: string, folder: string, kills: string, log: (line: string) => void }} options
 */
async function proveAll(names, { root, folder, kills, log }) {
  const program = fileURLToPath(new URL('../storage/prove.mjs', import.meta.url));
  const scripts = await bundleChildren();
  const all = names.flatMap((name) => /** @type {const} */ (['plain', 'encrypted']).map((mode) => ({ name, mode })));
  /** @type {(typeof all[number] & import('../storage/prove.mjs').Proof)[]} */
  const stores = [];
  // The last one takes longest, and goes first.
  const waiting = [...all.entries()].reverse();
  const work = async () => {
    for (let next = waiting.shift(); next !== undefined; next = waiting.shift()) {
      const [position, { name, mode }] = next;
      const output = await finished(root, [program, name, mode, scripts.file(name), folder, kills]);
      /** @type {import('../storage/prove.mjs').Proof} */
      const proof = JSON.parse(output);
      log(`${name}, ${mode}: ${proof.cases} cases, ${proof.kills} kills, ${proof.failures.length} failures`);
      for (const failure of proof.failures) log(`  ${failure}`);
      stores[position] = { name, mode, ...proof };
    }
  };
  try {
    await Promise.all(Array.from({ length: lanes }, work));
  } finally {
    scripts.remove();
  }
  return stores;
}
