import assert from 'node:assert/strict';
import { runStorageCensus } from '../census.js';
import type { TestRunner } from '../runner.js';
import { defaultTimeoutMs, type StorageSubject } from '../subject.js';
import { runTornWrites } from '../torn-writes.js';

/** A small sample of the census, and of torn writes. */
export function censusCases<Place>({ it }: TestRunner, subject: StorageSubject<Place>): void {
  const { capabilities, timeoutMs = defaultTimeoutMs } = subject;
  const after = capabilities?.child === undefined ? 'close' : 'kill';
  const corrupt = async (): Promise<void> => {
    assert.deepEqual((await runStorageCensus(subject, { after, copies: 10 })).failures, []);
  };
  if (capabilities?.layout !== undefined) {
    it('a flipped bit, a truncation or a missing file is harmless or reported', corrupt, timeoutMs);
  }
  const tear = async (): Promise<void> => assert.deepEqual((await runTornWrites(subject, { cuts: 6 })).failures, []);
  it('a write that a power cut has torn is not corruption', tear, timeoutMs);
}
