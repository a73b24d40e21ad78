import { expect, it, vi } from 'vitest';
import { DurableLog } from '../../../src/disk/durable-log.js';
import { logEnd, logKey, logStart, outcomeKey } from '../../../src/disk/keys.js';
import { inspectLog } from '../../../src/disk/verify-log.js';
import { EntryBlock, EntryType } from '../../../src/index.js';
import { OutcomeJournal } from '../../../src/sessions/outcome-journal.js';
import { type CorruptRecordStorage, corruptRecordStorage } from '../support/corrupt-record-storage.js';

const hex = (key: Uint8Array): string => Buffer.from(key).toString('hex');

function entry(index: number): EntryBlock {
  const times = { clusterTime: 0, wallTime: 0 };
  return EntryBlock.encode(index, 1, times, [{ type: EntryType.normal, data: Buffer.from('x') }]);
}

/** A log of 80 records, of which the one at `rotten` cannot be read. */
async function logWith(rotten: number): Promise<CorruptRecordStorage> {
  const storage = corruptRecordStorage();
  await storage.open();
  const blocks = Array.from({ length: 80 }, (_, i) => entry(i + 1));
  await storage.batch(blocks.map(({ firstIndex, bytes }) => ({ type: 'set', key: logKey(firstIndex), value: bytes })));
  storage.refused = hex(logKey(rotten));
  return storage;
}

it('reading a log with a corrupt record yields all earlier records before it fails with RAFT_STORAGE_CORRUPT', async () => {
  const durable = new DurableLog(await logWith(60), true);
  const read: number[] = [];
  const reading = async (): Promise<void> => {
    for await (const { lastIndex } of durable.blocks(1)) read.push(lastIndex);
  };
  await expect(reading()).rejects.toMatchObject({ code: 'RAFT_STORAGE_CORRUPT' });
  expect(read).toEqual(Array.from({ length: 59 }, (_, i) => i + 1));
  durable.distrustFrom(60);
  expect((await durable.read(55, 100, 1e6)).at(-1)?.lastIndex).toBe(59);
});

it('a write that truncates the log at a corrupt record and replaces that record succeeds', async () => {
  const storage = await logWith(60);
  const write = { id: 1, hardState: null, install: null, truncateFrom: 60, blocks: [entry(60)], compactTo: null };
  await new DurableLog(storage, true).write({ ...write, end: { index: 60, term: 1 } }, null);
  expect(await storage.getRange(logStart, logEnd)).toHaveLength(60);
});

it('log records that were set aside as corrupt stay on disk until the first new entry is written', async () => {
  const storage = await logWith(60);
  const durable = new DurableLog(storage, true);
  durable.distrustFrom(0);
  const nothing = { id: 1, hardState: null, install: null, truncateFrom: null, blocks: [], compactTo: null };
  await durable.write({ ...nothing, hardState: { term: 2, vote: null }, end: { index: 0, term: 0 } }, null);
  // Lets the test read every record.
  storage.refused = hex(logKey(0));
  expect(await storage.getRange(logStart, logEnd)).toHaveLength(80);
  await durable.write({ ...nothing, blocks: [entry(1)], end: { index: 1, term: 1 } }, null);
  expect(await storage.getRange(logStart, logEnd)).toHaveLength(1);
});

it('a corrupt stored response of one session command leaves the other responses readable', async () => {
  const storage = corruptRecordStorage();
  await storage.open();
  const journal = new OutcomeJournal(storage, true, () => {});
  const rest = { term: 1, holder: 0, fingerprint: 0, kind: 'nothing', data: '' } as const;
  for (let index = 1; index <= 5; index++) journal.add({ index, ...rest });
  await journal.written;
  storage.refused = hex(outcomeKey(3));
  const again = new OutcomeJournal(storage, true, () => {});
  const found: (number | undefined)[] = [];
  for (let index = 1; index <= 5; index++) found.push((await again.read(index))?.index);
  expect(found).toEqual([1, 2, undefined, 4, 5]);
});

async function scan(storage: CorruptRecordStorage) {
  const found = [];
  for (let from = 1; from <= 80;) {
    const { next, damaged } = await inspectLog(storage, from, 80);
    if (damaged !== null) found.push(damaged);
    from = next;
  }
  return found;
}

it.each([1, 7, 8, 9, 80])('a scan of the log finds exactly the corrupt record %d', async (index) => {
  expect(await scan(await logWith(index))).toEqual([{ first: index, last: index }]);
});

it('a scan of an intact log reads each record once', async () => {
  const storage = await logWith(81);
  const getRange = vi.spyOn(storage, 'getRange');
  expect(await scan(storage)).toEqual([]);
  expect(getRange.mock.settledResults.flatMap(({ value }) => value)).toHaveLength(80);
});
