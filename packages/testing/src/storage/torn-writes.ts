import assert from 'node:assert/strict';
import type { BatchOp, Storage } from '@raft/core';
import { checkRule } from '../kit/rule.js';
import { batchesIn, censusBatch, censusBatches, writeCensusBatches } from './census-workload.js';
import { restoreImage, takeImage } from './disk-image.js';
import { randomNumbers, whileOpen, withStore } from './fixture.js';
import { hasLargeBatch, largeBatch, largeBatchRemoval } from './large-batch.js';
import type { StorageSubject } from './subject.js';

export interface TornWriteReport {
  /** States of the disk that were opened. */
  readonly states: number;
  /** One message for each state that did not open with every synced batch, or lost the next one. */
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

/** The store has every synced batch and no part of the torn one, and keeps the next write. */
async function assertRecovers(another: () => Storage): Promise<void> {
  const count = await whileOpen(another(), async (store) => {
    if (await hasLargeBatch(store)) await store.batch([largeBatchRemoval]);
    const found = await batchesIn(store);
    assert.ok(found >= censusBatches, 'synced batches are gone');
    await store.batch(censusBatch(found), { sync: true });
    return found + 1;
  });
  await checkRule('a torn write is cut off, so that later writes are kept', async () => {
    assert.ok((await whileOpen(another(), batchesIn)) === count, 'the next synced batch is gone after reopening');
  });
}

async function tear<Place>(
  subject: StorageSubject<Place>,
  batch: readonly BatchOp[],
  cuts: number,
): Promise<TornWriteReport> {
  const report = { states: 0, failures: [] as string[] };
  await withStore(subject, async ({ store, place, another }) => {
    const layout = subject.capabilities?.tornWrites?.(place) ?? subject.capabilities?.layout?.(place);
    assert.ok(layout !== undefined, 'torn writes need capabilities.layout or capabilities.tornWrites');
    const { directory, log, commitBytes = 0 } = layout;
    await writeCensusBatches(store);
    const image = takeImage(directory);
    await store.batch(batch);
    const [name, after] = [...takeImage(directory)].findLast(([file]) => log.test(file)) ?? [];
    assert.ok(name !== undefined && after !== undefined, `no file matches ${log}`);
    await store.close();
    const before = image.get(name) ?? Buffer.alloc(0);
    // A large batch can make a store rewrite its log. A mix of the two files is no state that a power cut leaves.
    const isAppended = before.subarray(commitBytes).every((byte, at) => byte === 0 || byte === after[commitBytes + at]);
    if (batch.includes(largeBatchRemoval) && !(isAppended && after.length > before.length && image.has(name))) return;
    for (const [what, content] of tornStates(before, after, commitBytes, cuts)) {
      restoreImage(directory, image, name, content);
      report.states++;
      await assertRecovers(another).catch((error: unknown) =>
        report.failures.push(`${name} ${what}, of a batch of ${batch.length}: ${error}`),
      );
    }
  });
  return report;
}

/**
 * Opens the states that a power cut during a write can leave. None may be reported as corruption, hold a part of the
 * batch, or lose the next write. A small batch is torn at `cuts` positions; default: at every changed byte. A large one is
 * torn at up to 6, if it was appended to the log. Needs `capabilities.tornWrites` or `capabilities.layout`.
 */
export async function runTornWrites<Place>(
  subject: StorageSubject<Place>,
  { cuts = Number.POSITIVE_INFINITY }: { readonly cuts?: number } = {},
): Promise<TornWriteReport> {
  const small = await tear(subject, censusBatch(censusBatches), cuts);
  const large = await tear(subject, largeBatch(1, 8), Math.min(cuts, 6));
  return { states: small.states + large.states, failures: [...small.failures, ...large.failures] };
}
