import { EventEmitter, on } from 'node:events';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { EventStreams } from '../src/http/event-streams.js';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

function setUp(limits = {}) {
  const emitter = new EventEmitter();
  const source = (async function* () {
    for await (const [event] of on(emitter, 'event', { close: ['end'] })) yield event;
  })();
  const streams = new EventStreams(source, { history: 10, streams: 1_024, ...limits });
  const emit = async (count, event = { type: 'log.committed' }) => {
    for (let n = 0; n < count; n++) emitter.emit('event', event);
    await vi.advanceTimersByTimeAsync(0);
  };
  const open = (options = {}, signal = new AbortController().signal) =>
    streams.open({ follows: true, ...options }, signal).body;
  return { emit, open, end: () => emitter.emit('end') };
}

function collect(body) {
  const client = { text: '', chunks: 0, hasEnded: false };
  void (async () => {
    for await (const chunk of body) {
      client.text += Buffer.from(chunk).toString();
      client.chunks++;
    }
    client.hasEnded = true;
  })();
  return client;
}

const numbersIn = (text) => [...text.matchAll(/^id: \w+-(\d+)$/gm)].map(([, number]) => Number(number));

it('a client that falls behind is told what it skipped, and still gets the notable events', async () => {
  const { emit, open } = setUp();
  const client = collect(open());
  await emit(5);
  await emit(1, { type: 'leader.elected' });
  await emit(50);
  await vi.advanceTimersByTimeAsync(100);
  expect(numbersIn(client.text)).toEqual([6, 47, 48, 49, 50, 51, 52, 53, 54, 55, 56]);
  expect(client.text.match(/: \d+ events skipped/g)).toEqual([': 5 events skipped', ': 40 events skipped']);
});

it('1,000 clients all get every event, which is encoded once, in a bounded number of writes per second', async () => {
  const { emit, open } = setUp({ history: 1_000 });
  const clients = Array.from({ length: 1_000 }, () => collect(open()));
  const toJSON = vi.fn(() => ({ type: 'log.committed' }));
  for (let n = 0; n < 100; n++) {
    await emit(1, { type: 'log.committed', toJSON });
    await vi.advanceTimersByTimeAsync(10);
  }
  expect(clients.reduce((sum, { chunks }) => sum + chunks - 1, 0)).toBeLessThanOrEqual(800);
  await vi.advanceTimersByTimeAsync(3_000);
  expect(new Set(clients.map(({ text }) => numbersIn(text).length))).toEqual(new Set([100]));
  expect(toJSON).toHaveBeenCalledTimes(100);
});

it('rejects streams above the limit, until one is cancelled or aborted', async () => {
  const { open } = setUp();
  const gone = new AbortController();
  const bodies = [open({}, gone.signal), ...Array.from({ length: 1_023 }, () => open())];
  expect(open).toThrow('the limit of 1024 event streams');
  gone.abort();
  await bodies[1].cancel();
  open();
  open();
  expect(open).toThrow('maxEventStreams');
});

it('disconnects a client that stops reading, and keeps a quiet one', async () => {
  const { open } = setUp({ streams: 2 });
  const stuck = open();
  const quiet = collect(open());
  await vi.advanceTimersByTimeAsync(80_000);
  await expect(stuck.getReader().read()).rejects.toThrow('does not read');
  expect(quiet).toMatchObject({ hasEnded: false, text: expect.stringContaining(': keep-alive') });
  expect(open).not.toThrow();
});

it('resumes after an id of this process, and starts with recent events after any other', async () => {
  const { emit, open, end } = setUp();
  const first = collect(open());
  await emit(3, { type: 'leader.elected' });
  await emit(2);
  await vi.advanceTimersByTimeAsync(20);
  const lastEventId = /id: (\w+-2)/.exec(first.text)[1];
  const options = [
    { lastEventId },
    { lastEventId, recent: 3 },
    { lastEventId: 'old-1', recent: 2 },
    { lastEventId: 'old-1' },
  ];
  const clients = options.map((one) => collect(open(one)));
  const past = collect(open({ recent: 1, follows: false }));
  await vi.advanceTimersByTimeAsync(100);
  expect([past.hasEnded, numbersIn(past.text)]).toEqual([true, [3]]);
  expect(clients.map(({ text }) => numbersIn(text))).toEqual([[3, 4, 5], [3], [2, 3], []]);
  await emit(1);
  end();
  await vi.advanceTimersByTimeAsync(100);
  expect(clients.map(({ hasEnded }) => hasEnded)).toEqual([true, true, true, true]);
});

it('a client that stops reading is still disconnected after another one has left', async () => {
  const { open } = setUp();
  const stalled = open();
  await open().cancel();
  await vi.advanceTimersByTimeAsync(120_000);
  await expect(stalled.getReader().read()).rejects.toThrow();
});
