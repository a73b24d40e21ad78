import { expect, it, onTestFinished, vi } from 'vitest';
import { watchForCrash } from '../../src/queue/crashes.ts';

it('a stop follows an uncaught exception during its run for 30 s, after which the process has survived it', () => {
  const now = vi.spyOn(performance, 'now').mockReturnValue(1_000);
  onTestFinished(() => now.mockRestore());
  const followsCrash = watchForCrash();
  expect(followsCrash()).toBe(false);
  process.emit('uncaughtExceptionMonitor', new Error('unrelated'));
  const ofLaterRun = watchForCrash();
  now.mockReturnValue(30_999);
  expect([followsCrash(), ofLaterRun()]).toEqual([true, false]);
  now.mockReturnValue(31_000);
  expect(followsCrash()).toBe(false);
});
