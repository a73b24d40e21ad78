import { expect, it } from 'vitest';
import { OutcomeList } from '../../src/disk/outcome-list.js';
import { decodeRecord } from '../../src/disk/record.js';
import { readReplayRecords, setReplayRecord } from '../../src/disk/replay-records.js';
import { memoryStorage } from '../../src/index.js';

const values = [0, 1, -1, -(2 ** 31), -1_000_000_000, -999_999_999];
const outcomesUpTo = (last, count) =>
  Array.from({ length: count }, (_, i) => [last - ((i * i) >> 3) - i, values[i % values.length]]).reverse();

function packedOf(outcomes, list = new OutcomeList()) {
  for (const [index, outcome] of outcomes) list.add(index, outcome);
  return list.take();
}

it('a replay record with pairs is the JSON that every release reads, whatever its numbers', () => {
  const outcomes = outcomesUpTo(Number.MAX_SAFE_INTEGER, 6);
  for (const rest of [{}, { digests: { '': 'zoë "1"' } }]) {
    const record = { index: Number.MAX_SAFE_INTEGER, term: 3, ...rest };
    const { value } = setReplayRecord({ ...record, packed: packedOf(outcomes) }, 'pairs');
    expect(decodeRecord(value)).toEqual({ ...record, outcomes });
  }
});

it.each(['pairs', 'packed'])(
  'replay records are read back from %s, with the gaps between their calls',
  async (form) => {
    const storage = memoryStorage();
    await storage.open();
    const list = new OutcomeList();
    const records = [
      { index: 1, term: 1, outcomes: outcomesUpTo(1, 1) },
      { index: 50_000, term: 1, outcomes: outcomesUpTo(50_000, 500) },
      { index: 2 ** 40, term: 2, outcomes: outcomesUpTo(2 ** 40, 7) },
    ];
    await storage.batch(
      records.map(({ outcomes, ...rest }) => setReplayRecord({ ...rest, packed: packedOf(outcomes, list) }, form)),
    );
    expect(await readReplayRecords(storage, { snapshot: null, matches: () => true })).toEqual(records);
  },
);
