import { expect, it } from 'vitest';
import { speakerOf } from '../../../src/consensus/state/peer-identity.js';
import { memoryStorage } from '../../../src/index.js';
import { votersOnly } from '../../../src/log/configuration.js';
import { KnownBoots } from '../../../src/node/identity/known-boots.js';
import { addressOf } from '../support/cluster.js';

it('of nodes that are no members only the latest are remembered, and of members all', async () => {
  const storage = memoryStorage();
  await storage.open();
  const replica = { configuration: votersOnly([{ ...addressOf('m'), incarnation: 'm1' }]) };
  const registry = new KnownBoots({ storage, replica, onFailure: () => {} });
  await registry.accept(speakerOf('m', 'm1.1.x'), 1);
  for (let i = 0; i < 250; i++) await registry.accept(speakerOf(`stranger-${i}`, 's1.1.x'), 1);
  const keys = (await storage.getRange(Buffer.from('p'), Buffer.from('q'))).map(({ key }) =>
    Buffer.from(key).toString(),
  );
  expect(keys).toHaveLength(101);
  expect(keys).toContain('pm');
  expect(keys).toContain('pstranger-249');
  expect(keys).not.toContain('pstranger-149');
});

it('a node is accepted once that is durable, and its older copies are known after a restart', async () => {
  const storage = memoryStorage();
  await storage.open();
  const replica = { configuration: votersOnly([]) };
  const registry = new KnownBoots({ storage, replica, onFailure: () => {} });
  const { batch } = storage;
  let write = (): void => {};
  storage.batch = async (...given) => {
    await new Promise<void>((resolve) => (write = resolve));
    return batch.apply(storage, given);
  };
  let isAccepted = false;
  const accepting = registry.accept(speakerOf('b', 'new.3.x'), 7, ['old']).then(() => (isAccepted = true));
  await new Promise((resolve) => setImmediate(resolve));
  expect(isAccepted).toBe(false);
  write();
  await accepting;
  const restarted = new KnownBoots({ storage, replica, onFailure: () => {} });
  await restarted.load();
  expect(restarted.knowsLater(speakerOf('b', 'old.9.x'), 9, null)).toBe(true);
  expect(restarted.knowsLater(speakerOf('b', 'new.3.x'), 6, null)).toBe(true);
  expect(restarted.knowsLater(speakerOf('b', 'new.3.x'), 7, null)).toBe(false);
  expect(restarted.knowsLater(speakerOf('b', 'new.4.y'), 4, { name: 'new.3.x', boot: 6 })).toBe(true);
  expect(restarted.knowsLater(speakerOf('b', 'new.8.y'), 8, { name: 'new.3.x', boot: 7 })).toBe(false);
  for (const incarnation of ['old.9.x', 'new.2.x']) expect(restarted.hear({ id: 'b', incarnation })).toBeNull();
  expect(restarted.hear({ id: 'b', incarnation: 'new.8.y' })).toMatchObject({ boot: 8 });
});
