import assert from 'node:assert/strict';
import { batchesIn, censusBatch, censusBatches, writeCensusBatches } from './census-workload.js';
import { restoreImage, takeImage } from './disk-image.js';
import { randomNumbers, withStore } from './fixture.js';
import type { StorageSubject } from './subject.js';

export interface TornWriteReport {
  /** States of the disk that were opened. */
  readonly states: number;
  /** One message for each state that did not open with every synced batch. */
  readonly failures: readonly string[];
}

const sectorBytes = 512;

/** What a power cut can leave of a file that was `before` and would have become `after`. */
function* tornStates(before: Buffer, after: Buffer, from: number, most: number): Generator<[string, Buffer]> {
  const changed = [...after.keys()].filter((at) => at >= from && after[at] !== before[at]);
  assert.ok(changed.length > 0, 'the write did not change the file that layout.log names');
  const step = Math.max(1, changed.length / most);
  for (let position = 0; position < changed.length; position += step) {
    const at = changed[Math.floor(position)]!;
    const parts = [before.subarray(0, from), after.subarray(from, at), before.subarray(at)];
    yield [`written up to byte ${at}`, Buffer.concat(parts)];
  }
  // Sectors reach the disk in any order.
  for (let seed = 0; seed < Math.min(most / 2, 100); seed++) {
    const random = randomNumbers(seed);
    const content = Buffer.concat([before], Math.max(before.length, after.length));
    for (let at = from; at < after.length; at += sectorBytes) {
      if (random() % 2 === 0) after.copy(content, at, at, at + sectorBytes);
    }
    yield [`some sectors written (seed ${seed})`, content];
  }
}

/**
 * Opens the states that a power cut during a write can leave. None may be reported as corruption. The write is torn at
 * `cuts` positions; default: at every changed byte. Needs `capabilities.layout`.
 */
export async function runTornWrites<Place>(
  subject: StorageSubject<Place>,
  { cuts = Number.POSITIVE_INFINITY }: { readonly cuts?: number } = {},
): Promise<TornWriteReport> {
  const report = { states: 0, failures: [] as string[] };
  await withStore(subject, async ({ store, place }) => {
    const layout = subject.capabilities?.layout?.(place);
    assert.ok(layout !== undefined, 'torn writes need capabilities.layout');
    const { directory, log, commitBytes = 0 } = layout;
    await writeCensusBatches(store);
    const image = takeImage(directory);
    await store.batch(censusBatch(censusBatches));
    const [name, after] = [...takeImage(directory)].findLast(([file]) => log.test(file)) ?? [];
    assert.ok(name !== undefined && after !== undefined, `no file matches ${log}`);
    await store.close();
    for (const [what, content] of tornStates(image.get(name) ?? Buffer.alloc(0), after, commitBytes, cuts)) {
      restoreImage(directory, image, name, content);
      report.states++;
      try {
        await store.open();
        assert.ok((await batchesIn(store)) >= censusBatches, 'synced batches are gone');
      } catch (error) {
        report.failures.push(`${name} ${what}: ${error}`);
      }
      await store.close();
    }
  });
  return report;
}
