import { expect, it, vi } from 'vitest';
import { untilLoaded } from '../../src/host/loading.ts';

// Makes the first warning due at once.
vi.mock('node:timers', async (original) => ({
  ...(await original()),
  setInterval: (tick) => tick() ?? { unref() {} },
  clearInterval() {},
}));
vi.mock('../../src/member/until-current.ts', () => ({ patientReport: (report) => (why) => void report(why()) }));

it.each([
  ['info', 1],
  ['silent', 0],
])('with the log level %s, a start that is slow to load prints %i warnings', async (level, count) => {
  const write = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  await untilLoaded(Promise.resolve(), { config: { observability: { logging: { level } } } });
  expect(write).toHaveBeenCalledTimes(count);
});
