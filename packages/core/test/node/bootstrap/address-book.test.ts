import { expect, it } from 'vitest';
import { votersOnly } from '../../../src/log/configuration.js';
import { AddressBook } from '../../../src/node/bootstrap/address-book.js';
import { addressOf } from '../support/cluster.js';
import { contextWith } from '../support/context.js';

it('a member is dialled at its stored address first, and then in turn at its registered one', () => {
  const configuration = votersOnly([{ ...addressOf('b'), incarnation: 'b1' }]);
  const dialled: string[] = [];
  let now = 0;
  const members = new AddressBook(
    contextWith({
      replica: { id: 'a', log: { isWhole: true }, configuration, committedConfiguration: configuration },
      transport: { addPeer: ({ address }: { address: string }) => dialled.push(address) },
      accepted: () => [],
      targets: () => [],
      options: { peers: [], electionTimeoutMinMs: 1_000 },
      discoveredPeers: { nodes: [], find: (id: string) => ({ ...addressOf(id), address: 'elsewhere' }) },
      clock: { now: () => now },
      isReached: () => false,
      hasCopy: () => false,
      followedAt: () => [],
    }),
  );
  members.syncPeers();
  for (; now < 10_000; now += 10) members.unreachable('b');
  expect(dialled).toEqual(['memory', 'elsewhere', 'memory', 'elsewhere']);
});

it('an answer counts only for the address that was probed, because a copy may run at the next one', () => {
  const configuration = votersOnly([{ ...addressOf('b'), incarnation: 'b1' }]);
  const elsewhere = { ...addressOf('b'), address: 'elsewhere' };
  const members = new AddressBook(
    contextWith({
      replica: { id: 'a', log: { isWhole: true }, configuration, committedConfiguration: configuration },
      transport: { addPeer: () => {} },
      accepted: () => [],
      targets: () => [],
      options: { peers: [elsewhere] },
      discoveredPeers: null,
      isReached: () => false,
      hasCopy: () => false,
      followedAt: () => [],
      lostSince: () => Number.NEGATIVE_INFINITY,
    }),
  );
  members.syncPeers();
  members.answeredAt('b', addressOf('b'));
  expect(members.awaitsAnswer('b')).toBe(false);
  members.unreachable('b');
  expect(members.dialled('b')?.address).toBe('elsewhere');
  expect(members.awaitsAnswer('b')).toBe(true);
  members.answeredAt('b', elsewhere);
  expect(members.awaitsAnswer('b')).toBe(false);
});
