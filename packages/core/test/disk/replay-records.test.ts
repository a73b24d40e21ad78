import { expect, it } from 'vitest';
import { replayKey } from '../../src/disk/keys.js';
import { OutcomeList } from '../../src/disk/outcome-list.js';
import { decodeRecord, setRecord } from '../../src/disk/record.js';
import { readReplayRecords, setReplayRecord } from '../../src/disk/replay-records.js';
import { memoryStorage } from '../../src/index.js';

const values = [0, 1, -1, -(2 ** 31), -1_000_000_000, 3];
const outcomesUpTo = (last, count) =>
  Array.from({ length: count }, (_, i) => [last - ((i * i) >> 3) - i, values[i % values.length]]).reverse();

function packedOf(outcomes, list = new OutcomeList()) {
  for (const [index, outcome] of outcomes) list.add(index, outcome);
  return list.take();
}

async function readBack(ops) {
  const storage = memoryStorage();
  await storage.open();
  await storage.batch(ops);
  return readReplayRecords(storage, { snapshot: null, matches: () => true });
}

it('replay records are read back with the gaps between their calls', async () => {
  const list = new OutcomeList();
  const records = [
    { index: 1, term: 1, outcomes: outcomesUpTo(1, 1) },
    { index: 50_000, term: 1, outcomes: outcomesUpTo(50_000, 500), digests: { '': 'zoë "1"' } },
    { index: 2 ** 40, term: 2, outcomes: outcomesUpTo(2 ** 40, 7) },
  ];
  const ops = records.map((record) => setReplayRecord({ ...record, ...packedOf(record.outcomes, list) }));
  expect(await readBack(ops)).toEqual(records);
});

it('a replay record shows 0.14.0 its rejections and digests, and no hash of a result', () => {
  const record = { index: 9, term: 3, digests: { '': '7' } };
  const { value } = setReplayRecord({ ...record, ...packedOf(outcomesUpTo(9, 3)) });
  expect(decodeRecord(value)).toEqual({ ...record, outcomes: [[8, 1]], calls: expect.any(String) });
});

it.each([
  ['pairs', { outcomes: outcomesUpTo(9, 3) }],
  ['packed', { outcomes: [], packed: packedOf(outcomesUpTo(9, 3)).calls.toString('base64') }],
])('a replay record of 0.14.0 with %s keeps its rejections and digests, but not its hashes', async (_, stored) => {
  const record = { index: 9, term: 3, digests: { '': '7' } };
  const outcomes = [
    [7, 3],
    [8, 1],
    [9, 3],
  ];
  expect(await readBack([setRecord(replayKey(9), { ...record, ...stored })])).toEqual([{ ...record, outcomes }]);
});
