import { crc32 } from 'node:zlib';
import type { LogEntry } from '@raft/base';
import { expect, it } from 'vitest';
import { EntryType, memoryStorage } from '../../src/index.js';
import { encodeRequest } from '../../src/log/session-entry.js';
import { OutcomeJournal } from '../../src/sessions/outcome-journal.js';
import { Sessions } from '../../src/sessions/sessions.js';

/** After a recovery the log has other entries at the indexes of those that were lost. */
it('a stored session response is not reused for an entry that has the same index but a different term', async () => {
  const storage = memoryStorage();
  await storage.open();
  const journal = new OutcomeJournal(storage, true, () => {});
  const command = Buffer.from('command');
  const before = { index: 81, term: 1, holder: 0, fingerprint: crc32(command), kind: 'value', data: 'old' } as const;
  journal.add(before);
  await journal.written;
  const codec = {
    encode: (text: string) => Buffer.from(text),
    decode: (bytes: Uint8Array) => Buffer.from(bytes).toString(),
  };
  const sessions = new Sessions<string>(codec, journal, () => {});
  const data = encodeRequest({ id: 's', holder: 0, sequence: 1, acknowledged: 0, ttlMs: 1_000, command });
  const entry = { index: 81, term: 2, type: EntryType.session, data, clusterTime: 0 } as unknown as LogEntry;
  await sessions.replay(entry, () => ({ value: 'new' }));
  const verdict = await sessions.apply({ ...entry, index: 82 }, () => 'again');
  expect(verdict).toMatchObject({ type: 'done', outcome: { index: 81, term: 2, data: 'new' } });
});
