import { open, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { median } from '../lib/statistics.mjs';

const block = 4096;
const blocks = 64;
const syncs = 256;

/**
 * The time to sync an overwritten 4 KiB block, as a log does at its full length. Measured with one writer and with
 * three, because the members share one disk.
 * @param {string} folder
 */
export async function describeDisk(folder) {
  const [alone = Number.NaN] = await syncTimes(folder, 1);
  return { syncMicros: alone, syncMicrosOfThree: median(await syncTimes(folder, 3)) };
}

/**
 * The median sync time of each concurrent writer, in microseconds.
 * @param {string} folder
 * @param {number} writers
 */
function syncTimes(folder, writers) {
  return Promise.all(Array.from({ length: writers }, (_, index) => syncTime(join(folder, `sync-${index}`))));
}

/** @param {string} path */
async function syncTime(path) {
  const file = await open(path, 'w');
  try {
    await file.write(Buffer.alloc(blocks * block, 1));
    await file.sync();
    const content = Buffer.alloc(block, 2);
    const times = [];
    for (let index = 0; index < syncs; index++) {
      await file.write(content, 0, block, (index % blocks) * block);
      const begin = performance.now();
      await file.datasync();
      times.push(1_000 * (performance.now() - begin));
    }
    return median(times);
  } finally {
    await file.close();
    await rm(path, { force: true });
  }
}
