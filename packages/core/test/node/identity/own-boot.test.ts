import { expect, it } from 'vitest';
import type { Storage } from '../../../src/index.js';
import { OwnBoot } from '../../../src/node/identity/own-boot.js';
import { after } from '../support/clock.js';
import { contextWith } from '../support/context.js';

it("a node's boot id and boot epoch are announced only once they are durable", async () => {
  const writes: (() => void)[] = [];
  const storage = { batch: () => new Promise<void>((done) => writes.push(done)) } as unknown as Storage;
  const life = { name: 'data.4.run', boot: 4 };
  const data = { clusterId: 'c', nodeId: 'a', incarnation: 'data', formerly: [], previous: null };
  const told: string[] = [];
  const present = new OwnBoot(
    { ...data, life, admitted: false },
    contextWith({
      storage,
      options: { identityRenewalMs: 100 },
      onRaised: () => told.push(`raised to ${present.boot}`),
      onFailure: (error) => told.push(error.message),
    }),
  );
  present.admitted(() => told.push('admitted'));
  await after(200);
  expect(told).toEqual([]);
  writes[0]!();
  await after(150);
  expect(told).toEqual(['admitted']);
  expect(present.boot).toBe(4);
  writes[1]!();
  await after(1);
  expect(told).toEqual(['admitted', 'raised to 5']);
});
