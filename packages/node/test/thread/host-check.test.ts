import { afterEach, expect, it, onTestFinished, vi } from 'vitest';
import { startHeartbeat } from '../../src/host/heartbeat.js';
import { checkHost } from '../../src/thread/host-check.js';
import { sharedTime } from '../../src/thread/protocol.js';

const host = vi.hoisted(() => ({ now: 0, beat() {} }));
vi.mock('../../src/thread/protocol.js', async (original) => ({ ...(await original()), sharedNow: () => host.now }));
vi.mock('node:timers', async (original) => ({
  ...(await original()),
  setInterval: (beat) => void Object.assign(host, { beat }),
}));
afterEach(() => void vi.useRealTimers());

/** A host and its member's thread in virtual time. */
function watched(hasThread = true) {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
  const data = { hostAliveAt: sharedTime(host.now), hostBlockedMs: sharedTime(0), maxStallMs: 30_000 };
  const node = { addHealthCheck: vi.fn(), checkHealthSoon: vi.fn() };
  startHeartbeat(data, hasThread);
  const check = checkHost(node, data);
  onTestFinished(() => check[Symbol.dispose]());
  const finding = node.addHealthCheck.mock.calls[0][1];
  const levels = new Set<string>();
  /** The thread runs for this long, and the host only at the end. */
  const block = (ms: number): void => {
    for (let passed = 0; passed < ms; passed += 50) {
      host.now += 50;
      vi.advanceTimersByTime(50);
      levels.add(finding().level);
    }
    host.beat();
  };
  const run = (ms: number): void => {
    for (let passed = 0; passed < ms; passed += 100) block(100);
  };
  return { node, finding, levels, block, run };
}

it.each([
  [1_200, 0],
  [300, 0],
  [1_000, 1_000],
])('blocks of %i ms with pauses of %i ms are degraded, never unhealthy, and clear', (blockMs, pauseMs) => {
  const { node, finding, levels, block, run } = watched();
  for (let ms = 0; ms < 20_000; ms += blockMs + pauseMs) {
    block(blockMs);
    run(pauseMs);
  }
  expect(finding()).toMatchObject({
    level: 'degraded',
    message: expect.stringMatching(/blocked for \d+ of the last 20 s/),
  });
  expect(node.checkHealthSoon).toHaveBeenCalledWith('host');
  run(20_000);
  expect(finding().level).toBe('healthy');
  expect(levels).not.toContain('unhealthy');
});

it.each([3_000, 15_000])('one block of %i ms leaves no finding', (ms) => {
  const { finding, levels, block, run } = watched();
  block(ms);
  run(1_000);
  expect([finding().level, ...levels]).toEqual(['healthy', 'healthy', 'unhealthy']);
});

it('rare blocks are no finding', () => {
  const { levels, block, run } = watched();
  for (let i = 0; i < 10; i++) {
    block(500);
    run(4_000);
  }
  expect([...levels]).toEqual(['healthy']);
});

it('pauses of the whole process are not blamed on the application', () => {
  const { finding, run } = watched();
  for (let i = 0; i < 20; i++) {
    host.now += 1_000;
    run(300);
  }
  expect(finding().level).toBe('healthy');
});

it("a member in the application's event loop leaves blocks to the check event-loop", () => {
  const { levels, block } = watched(false);
  for (let i = 0; i < 20; i++) block(1_200);
  expect([...levels]).toEqual(['healthy']);
});
