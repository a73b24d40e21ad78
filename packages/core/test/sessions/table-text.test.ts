import { Readable } from 'node:stream';
import { expect, it } from 'vitest';
import { jsonCodec } from '../../src/index.js';
import { Sessions } from '../../src/sessions/sessions.js';
import { chunksOf } from '../../src/util/chunks.js';

const ids = ['plain', '"],[{', '\\', '\\"}', '"sessions":['];
const outcomeOf = (data) => ({ index: 2 ** 40, term: 2, holder: 0, fingerprint: 2 ** 32 - 1, kind: 'rejected', data });
const numbers = { holder: 0, expiresAt: 1.5, acknowledged: 2, highest: 2 ** 47, expiredUpTo: 1, skippedUpTo: 3 };

/** Releases up to 0.9.0 write this with `JSON.stringify`, and read it with `JSON.parse`. */
const textOf = (keptUntil?: number[]) =>
  JSON.stringify({
    ended: [ids.map((id, i) => [`${id}.`, i]), [], [['last', 7]]],
    keptUntil,
    sessions: ids.map((id, i) => ({
      id,
      ...numbers,
      outcomes: ids.slice(0, i).map((data, n) => [9 - n, outcomeOf(`é✓😀\ud800\n${data}`)]),
    })),
  });

const newSessions = () => new Sessions(jsonCodec(), null, () => {});
const streamOf = (text, chunkBytes = 100) => chunksOf(Readable.from([Buffer.from(text)]), chunkBytes);

it.each([1, 2, 7, 10_000])('the table of an earlier release, read in chunks of %i, is written alike', async (bytes) => {
  const sessions = newSessions();
  for (const text of [textOf([5, 0, 6]), textOf()]) {
    await sessions.restore(streamOf(text, bytes));
    expect(sessions.serialize()).toBe(text);
  }
});

it('a table of many pieces is written alike, with large sessions among small ones, and no piece is long', async () => {
  const listOf = (length, item) => Array.from({ length }, (_, i) => item(i));
  const outcomesOf = (count, bytes) => listOf(count, (n) => [n + 3, outcomeOf('x'.repeat(bytes))]);
  const large = { 0: outcomesOf(1, 300_000), 7: outcomesOf(20, 60_000), 4999: outcomesOf(10_000, 1) };
  const text = JSON.stringify({
    ended: [listOf(10_000, (i) => [`${i}`.padEnd(100, '.'), i]), []],
    sessions: listOf(5_000, (i) => ({ id: `s${i}`, ...numbers, outcomes: large[i] ?? outcomesOf(i % 3, 10) })),
  });
  const sessions = newSessions();
  await sessions.restore(streamOf(text, 2 ** 20));
  const pieces = [...sessions.pieces()];
  expect(pieces.join('') === text).toBe(true);
  expect(Math.max(...pieces.map(({ length }) => length))).toBeLessThan(600_000);
});

it.each([0, 20, -1])('a table that ends at %i is rejected', async (end) => {
  const restored = newSessions().restore(streamOf(textOf().slice(0, end)));
  await expect(restored).rejects.toMatchObject({ code: 'RAFT_STORAGE_CORRUPT' });
});

it('while the table is restored, any session may have an owner', async () => {
  const sessions = newSessions();
  const restored = sessions.restore(streamOf(textOf()));
  expect(sessions.hasOwner('plain')).toBe(true);
  await restored;
  expect(sessions.hasOwner('plain')).toBe(false);
});
