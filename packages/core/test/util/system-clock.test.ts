import { expect, it } from 'vitest';
import { systemClock } from '../../src/index.js';

it('a timer for longer than Node can wait waits, and does not come back a thousand times a second', async () => {
  const warnings: string[] = [];
  const onWarning = ({ name }: Error): unknown => warnings.push(name);
  process.on('warning', onWarning);
  const timer = systemClock.setTimer(() => warnings.push('fired'), 2 ** 32);
  await new Promise((resolve) => setTimeout(resolve, 30));
  timer.cancel();
  process.off('warning', onWarning);
  expect(warnings).toEqual([]);
});
