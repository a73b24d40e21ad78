import { expect, it, onTestFinished, vi } from 'vitest';
import { repeatingReads } from '../src/connection/repeat-reads.js';

/** Sends a request to a balancer that gives these responses in turn, and none for null or once they are used up. */
function send(method: string, path: string, responses: (Response | null)[]) {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const signals = [];
  const fetch = repeatingReads(async (_, { signal }) => {
    signals.push(signal);
    return responses.shift() ?? new Promise(() => {});
  });
  return { signals, response: fetch(`http://balancer.test/consensus${path}`, { method }) };
}

const failure = (status: number, type = 'text/html') => new Response('', { status, headers: { 'Content-Type': type } });

it('a GET is repeated past a silent member and a dead one, and the silent request is ended', async () => {
  const { signals, response } = send('GET', '/status', [null, failure(502), new Response('up')]);
  await vi.advanceTimersByTimeAsync(60_000);
  expect(await (await response).text()).toBe('up');
  expect(signals.map(({ aborted }) => aborted)).toEqual([true, true, false]);
});

it("a gateway's fifth error is the response", async () => {
  const { signals, response } = send(
    'GET',
    '/status',
    Array.from({ length: 9 }, () => failure(503)),
  );
  expect((await response).status).toBe(503);
  expect(signals).toHaveLength(5);
});

it.each([429, 503, 403, 'a refused connection'])(
  'a slow response is awaited although its repeats get %s',
  async (kind) => {
    vi.useFakeTimers();
    onTestFinished(() => void vi.useRealTimers());
    const fetch = vi
      .fn(async () => (typeof kind === 'number' ? failure(kind) : Promise.reject(new Error(kind))))
      .mockImplementationOnce(() => new Promise((resolve) => setTimeout(resolve, 4_000, new Response('slow'))));
    const response = repeatingReads(fetch)('http://balancer.test/consensus/status', { method: 'GET' });
    await vi.advanceTimersByTimeAsync(60_000);
    expect(await (await response).text()).toBe('slow');
  },
);

it.each([
  ['POST', '/nodes/remove', null],
  ['POST', '/nodes/remove', failure(502)],
  ['GET', '/backup', null],
  ['GET', '/health/detailed', failure(503, 'application/json')],
  ['GET', '/leader', failure(503, 'application/problem+json')],
])('%s %s is sent once (%#)', async (method, path, first) => {
  const { signals } = send(method, path, [first]);
  await vi.advanceTimersByTimeAsync(60_000);
  expect(signals).toHaveLength(1);
});
