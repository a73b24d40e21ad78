import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { StorageProcess } from './child-process.js';
import { whileOpen } from './fixture.js';
import { hasLargeBatch } from './large-batch.js';
import type { ChildScript, StorageSubject } from './subject.js';

async function killAt(share: number, script: ChildScript): Promise<void> {
  const writer = new StorageProcess(script, 'large');
  try {
    const took = (): string | undefined => writer.lines.find((line) => line.startsWith('took '));
    await writer.until(() => took() !== undefined);
    await sleep(share * Number(took()?.slice('took '.length)));
  } finally {
    await writer.kill();
  }
}

/** Kills a writer when about `share` of a large batch's time has passed. A small batch is too quick to be hit. */
export async function killDuringLargeBatch<Place>(
  subject: StorageSubject<Place>,
  child: (place: Place) => ChildScript,
  share: number,
): Promise<void> {
  const place = await subject.setup();
  try {
    await killAt(share, child(place));
    const isThere = await whileOpen(subject.storage(place), hasLargeBatch);
    assert.ok(
      isThere,
      'a batch must be atomic, and durable once synced, but neither the old nor the new records are there',
    );
  } finally {
    await subject.teardown(place);
  }
}
