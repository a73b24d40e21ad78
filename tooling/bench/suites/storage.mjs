import { randomBytes } from 'node:crypto';
import { short, whole } from '../lib/numbers.mjs';
import { median } from '../lib/statistics.mjs';
import { backendNames, loadBackend, packageOf } from '../subjects/storage/backends.mjs';
import { diskBytes, openPlaces } from '../subjects/storage/places.mjs';

/** For the list of suites and the report. */
export const about =
  'Each store beside the library that it uses, without Raft: synced batches of consecutive keys, as a log writes them.';

/** @typedef {import('../subjects/storage/backends.mjs').BackendName} BackendName */
/** @typedef {import('../subjects/storage/backends.mjs').Pair} Pair */
/** @typedef {{ records: number, bytes: number }} Shape */

/** @type {readonly Shape[]} */
const shapes = [...[1, 16, 128, 1_024].map((records) => ({ records, bytes: 256 })), { records: 1, bytes: 65_536 }];

/**
 * @typedef {object} Row
 * @property {BackendName} name
 * @property {number} records
 * @property {number} bytes
 * @property {number} storageMicros  Median time of a batch.
 * @property {number} directMicros
 * @property {number} ratio  Speed relative to the library's, by the medians; above 1 is faster.
 * @property {number} diskRatio  Bytes on the disk for each byte of keys and values, after closing.
 */

/** @param {import('../run.mjs').Context} context @returns {Promise<import('../run.mjs').Result>} */
export async function run({ folder, rounds, windowMs, log }) {
  const rows = await measureStorages(backendNames, { folder, durationMs: (rounds * windowMs) / 4, log });
  return { data: { rows }, tables: [tableOf(rows)], charts: [chartOf(rows)], quotes: quotesOf(rows) };
}

/** The page of each package shows its own stores. @param {readonly Row[]} rows */
export function quotesOf(rows) {
  return [...new Set(Object.values(packageOf))].map((owner) => ({
    file: `packages/${owner}/README.md`,
    table: tableOf(rows.filter(({ name }) => packageOf[name] === owner)),
  }));
}

/**
 * @param {readonly BackendName[]} names
 * @param {{ folder: string, durationMs: number, log: (line: string) => void }} options  How long each batch size takes.
 */
export async function measureStorages(names, { folder, durationMs, log }) {
  const places = await openPlaces(folder, { withServer: names.includes('postgres') });
  /** @type {Row[]} */
  const rows = [];
  try {
    for (const name of names) {
      for (const shape of shapes) {
        log(`${name}, ${shape.records} × ${shape.bytes} bytes`);
        rows.push(await measureOne(name, shape, { places, durationMs }));
      }
    }
  } finally {
    await places.close();
  }
  return rows;
}

/**
 * Alternates batches of the store and of the library, so that machine noise affects both.
 * @param {BackendName} name
 * @param {Shape} shape
 * @param {{ places: import('../subjects/storage/places.mjs').Places, durationMs: number }} options
 * @returns {Promise<Row>}
 */
async function measureOne(name, shape, { places, durationMs }) {
  const [ours, theirs] = [places.make(name), places.make(name)];
  const backend = await loadBackend(name);
  const storage = backend.storage(ours);
  await storage.open();
  const direct = await backend.direct(theirs);
  const writeOurs = (/** @type {readonly Pair[]} */ pairs) => {
    const ops = pairs.map(([key, value]) => /** @type {const} */ ({ type: 'set', key, value }));
    return storage.batch(ops, { sync: true });
  };
  const subjects = [
    { write: writeOurs, micros: /** @type {number[]} */ ([]) },
    { write: direct.write, micros: /** @type {number[]} */ ([]) },
  ];
  const [measured, beside] = subjects.map(({ micros }) => micros);
  let records = 0;
  // The first batches show neither at its best: files grow, statements are prepared, code is compiled.
  const warmUpUntil = performance.now() + durationMs / 4;
  while (performance.now() < warmUpUntil + durationMs || (measured?.length ?? 0) < 10) {
    const batch = batchFrom(records, shape);
    records += shape.records;
    const isWarm = performance.now() >= warmUpUntil;
    for (const { write, micros } of subjects) {
      const spent = await time(() => write(batch));
      if (isWarm) micros.push(spent);
    }
    // Swap the order: the second one benefits from the CPU cache, and may find the disk busy.
    subjects.reverse();
  }
  await Promise.all([storage.close(), direct.close()]);
  const taken = await (backend.diskBytes ?? diskBytes)(ours);
  const diskRatio = taken / (records * (keyBytes + shape.bytes));
  for (const place of [ours, theirs]) places.remove(place);
  const [storageMicros, directMicros] = [median(measured ?? []), median(beside ?? [])];
  return { name, ...shape, storageMicros, directMicros, ratio: directMicros / storageMicros, diskRatio };
}

/** @param {() => unknown} work @returns {Promise<number>} microseconds */
async function time(work) {
  const started = performance.now();
  await work();
  return 1_000 * (performance.now() - started);
}

const keyBytes = 12;
const noise = randomBytes(1_048_576);

/** Consecutive keys, and values that do not compress. @param {number} first @param {Shape} shape @returns {Pair[]} */
function batchFrom(first, { records, bytes }) {
  return Array.from({ length: records }, (_, row) => {
    const key = Buffer.alloc(keyBytes);
    key.writeUIntBE(first + row, keyBytes - 6, 6);
    const from = ((first + row) * 7_919) % (noise.length - bytes);
    return [key, noise.subarray(from, from + bytes)];
  });
}

/** @param {readonly Row[]} rows @returns {import('../report/table.mjs').Table} */
export function tableOf(rows) {
  return {
    title: 'Microseconds for a synced batch; × is the speed relative to the library used directly beside it',
    head: ['store', 'batch', 'µs', 'library µs', '×', 'disk/data'],
    rows: rows.map(({ name, records, bytes, storageMicros, directMicros, ratio, diskRatio }) => [
      name,
      `${records} × ${whole(bytes)} B`,
      whole(storageMicros),
      whole(directMicros),
      ratio.toFixed(2),
      short(diskRatio),
    ]),
  };
}

/** @param {readonly Row[]} rows @returns {import('../report/chart.mjs').Chart} */
function chartOf(rows) {
  const small = rows.filter(({ bytes }) => bytes === 256);
  return {
    name: 'storage',
    title: 'Synced records of 256 B per second',
    xLabel: 'records in a batch',
    yLabel: 'records/s',
    logarithmic: true,
    x: [...new Set(small.map(({ records }) => whole(records)))],
    series: [...new Set(small.map(({ name }) => name))].map((name) => ({
      name,
      values: small
        .filter((row) => row.name === name)
        .map(({ records, storageMicros }) => (1_000_000 * records) / storageMicros),
    })),
  };
}
