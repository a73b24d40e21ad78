import { expect, it } from 'vitest';
import { memoryStorage, type Storage } from '../../src/index.js';
import { OutcomeJournal } from '../../src/sessions/outcome-journal.js';
import type { Outcome } from '../../src/sessions/session.js';

const outcomeAt = (index: number): Outcome => ({
  index,
  term: 1,
  holder: 0,
  fingerprint: 0,
  kind: 'nothing',
  data: '',
});

function journalOn(storage: Storage): OutcomeJournal {
  return new OutcomeJournal(storage, true, (error) => {
    throw error;
  });
}

async function filled(count: number): Promise<Storage> {
  const storage = memoryStorage();
  await storage.open();
  const journal = journalOn(storage);
  for (let index = 1; index <= count; index++) journal.add(outcomeAt(index));
  await journal.written;
  return storage;
}

it("the journal's promise `written` resolves only once the last outcome is durable", async () => {
  const storage = memoryStorage();
  await storage.open();
  const writes: (() => void)[] = [];
  storage.batch = () => new Promise((resolve) => writes.push(resolve));
  const journal = journalOn(storage);
  const turn = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));
  journal.add(outcomeAt(1));
  await turn();
  journal.add(outcomeAt(2));
  let isWritten = false;
  void journal.written.then(() => (isWritten = true));
  writes[0]!();
  await turn();
  expect(isWritten).toBe(false);
  writes[1]!();
  await turn();
  expect(isWritten).toBe(true);
});

it('the journal returns every outcome in the order of the log, however many there are', async () => {
  const journal = journalOn(await filled(2_500));
  for (let index = 1; index <= 2_500; index++) expect(await journal.read(index)).toEqual(outcomeAt(index));
  expect(await journal.read(2_501)).toBeUndefined();
});

it('the journal deletes the outcomes that a snapshot covers, and keeps later ones', async () => {
  const storage = await filled(6);
  journalOn(storage).forget(5);
  expect(await journalOn(storage).read(5)).toBeUndefined();
  expect(await journalOn(storage).read(6)).toEqual(outcomeAt(6));
});
