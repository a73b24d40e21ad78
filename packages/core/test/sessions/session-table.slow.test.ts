import { crc32 } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import type { SessionRequest } from '../../src/log/session-entry.js';
import { SessionTable } from '../../src/sessions/session-table.js';
import { tableOf } from './table-of.js';

const ttlMs = 100;

/** A table, and commands that are recorded when they are new: each is answered with the index of its entry. */
function tableWith(text?: string) {
  const ended: string[] = [];
  const onEnded = (id: string) => void ended.push(id);
  const table = text === undefined ? new SessionTable(onEnded) : tableOf(text, onEnded);
  let index = 0;
  const ask = (id: string, sequence: number, time: number, other: Partial<SessionRequest> = {}): unknown => {
    const command = Buffer.from(`${id} ${sequence}`);
    const request = { id, sequence, holder: 0, acknowledged: 0, ttlMs, command, ...other };
    index++;
    table.expire(time);
    const verdict = table.decide(request, time);
    if (verdict !== null) return verdict.type === 'done' ? verdict.outcome.index : verdict.type;
    table.record(request, {
      index,
      term: 1,
      holder: request.holder,
      fingerprint: crc32(request.command),
      kind: 'nothing',
      data: '',
    });
    return `new ${index}`;
  };
  return { table, ended, ask };
}

describe('a command with a sequence number', () => {
  it('is applied once, and every retry gets the first response', () => {
    const { ask } = tableWith();
    expect(ask('a', 1, 0)).toBe('new 1');
    expect(ask('a', 2, 1)).toBe('new 2');
    expect(ask('a', 1, 2)).toBe(1);
    expect(ask('a', 2, 3)).toBe(2);
  });

  it('may arrive out of order', () => {
    const { ask } = tableWith();
    expect(ask('a', 3, 0)).toBe('new 1');
    expect(ask('a', 1, 0)).toBe('new 2');
    expect(ask('a', 3, 0)).toBe(1);
  });

  it('is rejected when its number belongs to another command', () => {
    const { ask } = tableWith();
    ask('a', 1, 0);
    expect(ask('a', 1, 0, { command: Buffer.from('other') })).toBe('mismatched');
  });

  it('is never applied at or below the acknowledged sequence number', () => {
    const { ask } = tableWith();
    ask('a', 1, 0);
    ask('a', 5, 0, { acknowledged: 4 });
    expect(ask('a', 1, 0)).toBe('forgotten');
    expect(ask('a', 4, 0)).toBe('forgotten');
    expect(ask('a', 5, 0)).toBe(2);
  });

  it('opens a new session only if its sequence number is at most 128', () => {
    const { ask } = tableWith();
    expect(ask('a', 129, 0)).toBe('expired');
    expect(ask('a', 128, 0)).toBe('new 2');
    expect(ask('a', 129, 0)).toBe('new 3');
  });
});

describe('a session', () => {
  it('that is opened again under the same id never applies a command from before it was reopened', () => {
    const { ask, table } = tableWith();
    expect(ask('a', 0, 0, { holder: 7 })).toBe('opened');
    expect(ask('a', 1, 0, { holder: 7 })).toBe('new 2');
    table.expire(200);
    const { ask: later } = tableWith(table.serialize());
    expect(later('a', 0, 200, { holder: 8 })).toBe('opened');
    expect(later('a', 1, 201)).toBe('expired');
    expect(later('a', 2, 202, { holder: 8 })).toBe('new 3');
  });

  it("that a second client resumes continues at a much higher sequence number, so the first client's lost commands can be retried", () => {
    const { ask, table } = tableWith();
    const open = (holder: number) => {
      const request = { id: 'a', sequence: 0, holder, acknowledged: 0, ttlMs, command: Buffer.alloc(0) };
      return table.decide(request, 0) as { readonly next: number };
    };
    expect(open(7).next).toBe(1);
    ask('a', 1, 0, { holder: 7 });
    const { next } = open(8);
    expect(next).toBeGreaterThan(10_000);
    expect(open(8).next).toBe(next);
    // The second command of the first client was lost, and is asked for again.
    expect(ask('a', 2, 0, { holder: 7 })).toBe('resumed');
    expect(ask('a', 2, 0)).toBe('new 3');
    const command = Buffer.from('a 2');
    expect(ask('a', next, 0, { holder: 8, acknowledged: next - 1, command })).toBe('new 4');
    expect(ask('a', 2, 0)).toBe(3);
    expect(ask('a', 3, 0)).toBe('new 6');
    expect(ask('a', 3, 0)).toBe(6);
  });

  it('expires after its time to live without activity, and stays expired', () => {
    const { ask, ended, table } = tableWith();
    ask('a', 1, 0);
    ask('b', 1, 50);
    expect(ask('b', 2, 99)).toBe('new 3');
    expect(ended).toEqual([]);
    expect(ask('b', 3, 100)).toBe('new 4');
    expect(ended).toEqual(['a']);
    expect(ask('a', 1, 100)).toBe('expired');
    expect(ask('a', 2, 100)).toBe('expired');
    expect(table.size).toBe(1);
  });

  it('is renewed by every request, including a retry', () => {
    const { ask } = tableWith();
    ask('a', 1, 0);
    expect(ask('a', 1, 90)).toBe(1);
    expect(ask('a', 1, 180)).toBe(1);
    expect(ask('a', 1, 280)).toBe('expired');
  });

  it('expires by its own time to live, whatever that of others is', () => {
    const { ask } = tableWith();
    ask('patient', 1, 0, { ttlMs: 1_000 });
    ask('a', 1, 0);
    expect(ask('a', 1, 100)).toBe('expired');
    expect(ask('patient', 1, 100)).toBe(1);
  });

  it('that a second client has opened rejects new commands of the first client, but still answers retries of its applied commands', () => {
    const { ask } = tableWith();
    expect(ask('a', 0, 0, { holder: 7 })).toBe('opened');
    expect(ask('a', 1, 0, { holder: 7 })).toBe('new 2');
    expect(ask('a', 0, 0, { holder: 8 })).toBe('opened');
    expect(ask('a', 2, 0, { holder: 7 })).toBe('resumed');
    expect(ask('a', 2, 0, { holder: 8 })).toBe('new 5');
    // Both clients send the same command with the same sequence number, which must not count as a retry.
    expect(ask('a', 2, 0, { holder: 7 })).toBe('resumed');
    // The first client still gets the response to its earlier command.
    expect(ask('a', 1, 0, { holder: 7 })).toBe(2);
    expect(ask('a', 1, 0)).toBe(2);
  });

  it('can be reopened after it has expired, but only by a ClientSession', () => {
    const { ask } = tableWith();
    ask('a', 0, 0, { holder: 7 });
    ask('a', 1, 0, { holder: 7 });
    expect(ask('a', 1, 200)).toBe('expired');
    expect(ask('a', 2, 200, { holder: 7 })).toBe('expired');
    expect(ask('a', 0, 200, { holder: 8 })).toBe('opened');
    expect(ask('a', 2, 200, { holder: 7 })).toBe('resumed');
    expect(ask('a', 2, 200, { holder: 8 })).toBe('new 7');
  });

  it('continues far above its last sequence number when it is resumed', () => {
    const { table, ask } = tableWith();
    ask('a', 41, 0);
    const opening = { id: 'a', sequence: 0, holder: 7, acknowledged: 0, ttlMs, command: Buffer.alloc(0) };
    expect(table.decide(opening, 0)).toEqual({ type: 'opened', next: 42 + 2 ** 20 });
  });
});

describe('the session table', () => {
  it('is unchanged after it is serialized and restored', () => {
    const { table, ask } = tableWith();
    for (let i = 1; i <= 2_500; i++) ask(`t${i}`, 1, 0);
    for (let i = 1; i <= 20; i++) ask(`s${i % 7}`, i, i * 10, { acknowledged: Math.max(0, i - 9), ttlMs: 500 });
    ask('s1', 50, 190);
    const now = table.pieces();
    const text = table.serialize();
    const copy = tableWith(text);
    expect(copy.table.serialize()).toBe(text);
    expect(copy.table.bytes).toBe(table.bytes);
    for (let i = 1; i <= 20; i++) expect(copy.ask(`s${i % 7}`, i, 250)).toEqual(ask(`s${i % 7}`, i, 250));
    // Changes after the capture do not appear in it.
    expect([...now].join('')).toBe(text);
  });

  /** One command in each of `count` sessions, answered with `data`. */
  function filled(count: number, data: string) {
    const { table, ended } = tableWith();
    for (let i = 0; i < count; i++) {
      const request = { id: `s${i}`, sequence: 1, holder: 0, acknowledged: 0, ttlMs, command: Buffer.alloc(0) };
      if (table.decide(request, 0) !== null) expect.fail(`command ${i} is not new`);
      const kind = i === 1 ? 'rejected' : 'value';
      table.record(request, { index: i, term: 1, holder: 0, fingerprint: 0, kind, data });
    }
    return { table, ended };
  }

  it('evicts the least recently used sessions, and reports it', () => {
    const { table, ended } = filled(200_000, '');
    expect(table.bytes).toBeLessThanOrEqual(64 * 1024 * 1024);
    expect(ended.length).toBeGreaterThan(30_000);
    expect(ended.slice(0, 100)).toEqual(Array.from({ length: 100 }, (_, i) => `s${i}`));
    expect(table.size + ended.length).toBe(200_000);
  });

  it('evicts the same sessions whatever results the application returns', () => {
    expect(filled(200_000, 'x'.repeat(900)).ended).toEqual(filled(200_000, '').ended);
  });

  it('forgets the oldest responses when they take too much memory, and still knows that their commands were applied', () => {
    const { table, ended } = filled(100, 'x'.repeat(1_000_000));
    expect(ended).toEqual([]);
    expect(table.bytes).toBeLessThanOrEqual(65 * 1024 * 1024);
    const again = (i: number) =>
      table.decide({ id: `s${i}`, sequence: 1, holder: 0, acknowledged: 0, ttlMs, command: Buffer.alloc(0) }, 1);
    expect(again(0)).toMatchObject({ type: 'done', outcome: { index: 0, kind: 'lost' } });
    expect(again(1)).toMatchObject({ type: 'done', outcome: { kind: 'rejected' } });
    expect(again(99)).toMatchObject({ type: 'done', outcome: { index: 99, kind: 'value' } });
  });

  it('counts the same bytes for the same content, whichever sessions it had before', () => {
    const { table, ask } = tableWith();
    for (let i = 1; i <= 100; i++) ask(`s${i % 10}`, i, i, { acknowledged: i - 1 });
    ask('last', 1, 1_000);
    expect(table.size).toBe(1);
    const fresh = tableWith();
    fresh.ask('last', 1, 0);
    expect(table.bytes).toBe(fresh.table.bytes);
  });
});

it('large results are kept, counted and serialized like small ones, each in its own piece of the snapshot', () => {
  const table = new SessionTable(() => {});
  const data = '"\xfe'.repeat(1_000_000);
  const requestOf = (id, sequence, acknowledged = 0) => ({
    id,
    sequence,
    holder: 0,
    acknowledged,
    ttlMs,
    command: Buffer.of(1),
  });
  for (const request of [requestOf('a', 1), requestOf('a', 2), requestOf('b', 1)]) {
    table.decide(request, 0);
    table.record(request, { index: 1, term: 1, holder: 0, fingerprint: crc32(request.command), kind: 'value', data });
  }
  const text = table.serialize();
  expect(JSON.stringify(JSON.parse(text)) === text).toBe(true);
  expect(Math.max(...Array.from(table.pieces(), ({ length }) => length))).toBeLessThan(2 * data.length);
  const restored = tableOf(text);
  expect(restored.decide(requestOf('a', 2, 1), 0).outcome.data === data).toBe(true);
  restored.decide(requestOf('a', 3, 1), 0);
  expect(Math.round((table.bytes - restored.bytes) / data.length)).toBe(1);
});
