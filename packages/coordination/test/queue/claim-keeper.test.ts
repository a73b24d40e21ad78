import { expect, it } from 'vitest';
import { after, clock } from '../../../../tooling/vitest/virtual-clock.ts';
import { keepClaim } from '../../src/queue/claim-keeper.ts';

it('a claim is not extended again if it is given up while an extension is in flight', async () => {
  let extensions = 0;
  const extend = async () => {
    extensions++;
    await after(500);
    return true;
  };
  const keeper = keepClaim(clock, () => clock.now() + 3_000, extend);
  await after(1_200);
  expect(extensions).toBe(1);
  keeper[Symbol.dispose]();
  await after(10_000);
  expect(extensions).toBe(1);
});
