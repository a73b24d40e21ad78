import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { type Line, recordingLogger } from '../../../../tooling/vitest/recording-logger.ts';
import { RegistrationKeeper, type Renewal } from '../../src/discovery/registration-keeper.js';

const self = { id: 'a', address: '127.0.0.1', port: 7_000 };
const { signal } = new AbortController();

beforeEach(() => void vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] }));
afterEach(() => void vi.useRealTimers());

async function registered(outcome: () => Promise<Renewal>) {
  const lines: Line[] = [];
  const registrar = { write: vi.fn(async () => {}), renew: vi.fn(outcome), erase: vi.fn(async () => {}) };
  const keeper = new RegistrationKeeper(registrar, { name: 'etcd', ttlMs: 60_000, logger: recordingLogger(lines) });
  await keeper.put(self, signal);
  return { keeper, lines, ...registrar };
}

it('renews three times per TTL, silently, until it is closed', async () => {
  const { keeper, renew, lines } = await registered(async () => ({ state: 'renewed' }));
  await vi.advanceTimersByTimeAsync(60_000);
  keeper.close();
  await vi.advanceTimersByTimeAsync(60_000);
  expect(renew).toHaveBeenCalledTimes(3);
  expect(lines).toEqual([]);
});

it('a registration that is lost again and again is restored about once a second, and logged each time', async () => {
  const { keeper, renew, lines } = await registered(async () => ({ state: 'restored', cause: 'deleted' }));
  for (let step = 0; step < 6_000; step++) {
    void keeper.check();
    await vi.advanceTimersByTimeAsync(10);
  }
  expect(renew.mock.calls.length).toBeGreaterThanOrEqual(60);
  expect(renew.mock.calls.length).toBeLessThan(65);
  expect(lines).toHaveLength(renew.mock.calls.length);
});

it('a loss that is noticed during a renewal gets another', async () => {
  const { keeper, renew } = await registered(async () => ({ state: 'renewed' }));
  await Promise.all([keeper.check(), keeper.check(), keeper.check()]);
  await vi.advanceTimersByTimeAsync(1_000);
  expect(renew).toHaveBeenCalledTimes(2);
});

it('a long outage is logged once, without the fields of its error, and ends within a second', async () => {
  const { renew, lines } = await registered(() => Promise.reject(Object.assign(new Error('down'), { token: 'x' })));
  await vi.advanceTimersByTimeAsync(600_000);
  expect(lines).toMatchObject([{ level: 'warn', fields: { err: { message: 'down' } } }]);
  expect(lines[0]!.fields.err).not.toHaveProperty('token');
  renew.mockResolvedValue({ state: 'restored', cause: 'expired' });
  await vi.advanceTimersByTimeAsync(1_000);
  expect(lines[1]).toMatchObject({ fields: { cause: 'expired' } });
});

it('a removal waits for the renewal that is under way, and none follows', async () => {
  let finish = (_: Renewal): void => {};
  const { keeper, renew, erase } = await registered(() => new Promise((resolve) => (finish = resolve)));
  await vi.advanceTimersByTimeAsync(20_000);
  const removal = keeper.remove(signal);
  await vi.advanceTimersByTimeAsync(1_000);
  expect(erase).not.toHaveBeenCalled();
  finish({ state: 'renewed' });
  await removal;
  await keeper.check();
  await vi.advanceTimersByTimeAsync(60_000);
  expect([erase.mock.calls.length, renew.mock.calls.length]).toEqual([1, 1]);
});

it('a close during a renewal logs no failure, and leaves no timer', async () => {
  const { keeper, renew, lines } = await registered(async () => ({ state: 'renewed' }));
  renew.mockImplementation((_, ending) => new Promise((_, reject) => ending.addEventListener('abort', reject)));
  await vi.advanceTimersByTimeAsync(20_000);
  keeper.close();
  await vi.advanceTimersByTimeAsync(0);
  expect([renew.mock.calls.length, lines, vi.getTimerCount()]).toEqual([1, [], 0]);
});

it('a registration that is removed while it is being written is not renewed', async () => {
  const { keeper, write, renew, erase } = await registered(async () => ({ state: 'restored', cause: 'deleted' }));
  write.mockImplementation(() => new Promise((resolve) => setTimeout(resolve, 100)));
  const calls = Promise.all([keeper.put(self, signal), keeper.remove(signal)]);
  await vi.advanceTimersByTimeAsync(60_000);
  await calls;
  expect([erase.mock.calls.length, renew.mock.calls.length, keeper.self]).toEqual([1, 0, undefined]);
});
