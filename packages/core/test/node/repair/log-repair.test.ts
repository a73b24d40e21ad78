import { expect, it } from 'vitest';
import { DurableLog } from '../../../src/disk/durable-log.js';
import { logKey } from '../../../src/disk/keys.js';
import { EntryBlock, EntryType, memoryStorage, systemClock } from '../../../src/index.js';
import { RaftLog } from '../../../src/log/raft-log.js';
import { LogRepair } from '../../../src/node/repair/log-repair.js';
import { PeerFetch } from '../../../src/node/repair/peer-fetch.js';
import { capabilities } from '../support/capabilities.js';
import { contextWith } from '../support/context.js';

function block(firstIndex: number, term: number, count: number): EntryBlock {
  const entry = { type: EntryType.normal, data: Buffer.from(`of term ${term}`) };
  return EntryBlock.encode(firstIndex, term, { clusterTime: 0, wallTime: 0 }, Array(count).fill(entry));
}

type AdmissionResponse = (from: null, question: unknown) => Promise<unknown>;

/** A node that keeps `stored` of its log on the disk, and asks `others` for the rest. */
async function nodeWith(blocks: readonly EntryBlock[], stored = blocks, others: readonly AdmissionResponse[] = []) {
  const storage = memoryStorage();
  await storage.open();
  for (const { firstIndex, bytes } of stored) await storage.set(logKey(firstIndex), bytes);
  const log = new RaftLog();
  for (const one of blocks) log.append(one);
  log.cache.evict(0, log.lastIndex);
  const peers = others.map((_, peer) => peer);
  const replica = {
    log,
    writes: { durableIndex: log.lastIndex },
    compactableTo: 0,
    repairing: false,
    others: () => peers,
  };
  const durable = new DurableLog(storage, true);
  let answer!: AdmissionResponse;
  const peerRpc = {
    on: (_: string, method: AdmissionResponse) => (answer = method),
    ask: (peer: number, _: string, question: unknown, answered: (answer: unknown) => void) =>
      void others[peer]!(null, question).then(answered),
  };
  const parts = contextWith({ replica, storage, durable, peerRpc, clock: systemClock, cover: async () => false });
  const repair = new LogRepair(parts, new PeerFetch({ ...parts, capabilities }));
  const entries = async (): Promise<string[]> => {
    const read = await durable.read(1, 100, 1e6);
    return read.flatMap((one) => one.entries().map(({ index, term }) => `${index} of term ${term}`));
  };
  return { repair, entries, answer, replica };
}

it('a request to repair an entry whose log record is intact removes no entries', async () => {
  const whole = [block(1, 1, 1), block(2, 1, 4)];
  const { repair, entries } = await nodeWith(whole);
  await repair.repair(2);
  expect(await entries()).toHaveLength(5);
});

it("a peer's entries from a different log never replace lost ones", async () => {
  const ours = [block(1, 1, 1), block(2, 2, 1), block(3, 3, 1)];
  const theirs = await Promise.all([nodeWith([block(1, 1, 2)]), nodeWith(ours.slice(0, 2))]);
  const answers = theirs.map(({ answer }) => answer);
  const { repair, entries } = await nodeWith(ours, ours.slice(2), answers);
  await repair.repair(1);
  expect(await entries()).toEqual(['1 of term 1', '2 of term 2', '3 of term 3']);
});

it('a node does not participate while a record of its log is missing', async () => {
  const ours = [block(1, 1, 1), block(2, 1, 1)];
  const during: boolean[] = [];
  const other: AdmissionResponse = async () => {
    during.push(replica.repairing);
    return [ours[0]!.bytes.toString('base64')];
  };
  const { repair, entries, replica } = await nodeWith(ours, ours.slice(1), [other]);
  await repair.repair(1);
  expect(during).toEqual([true]);
  expect(replica.repairing).toBe(false);
  expect(await entries()).toHaveLength(2);
});

it("a peer's request for entries to repair its log gets none if those entries are overwritten while they are read", async () => {
  const { answer, replica } = await nodeWith([block(1, 1, 1), block(2, 1, 1), block(3, 1, 1)]);
  const question = { after: { index: 1, term: 1 }, upTo: { index: 3, term: 1 } };
  expect(await answer(null, question)).toHaveLength(2);
  const answered = answer(null, question);
  replica.log.truncateFrom(2);
  replica.log.append(block(2, 2, 2));
  expect(await answered).toEqual([]);
});

it('entries that are fetched from peers are discarded if the log has replaced them meanwhile', async () => {
  const ours = [block(1, 1, 1), block(2, 1, 1), block(3, 1, 1)];
  const other: AdmissionResponse = async () => {
    replica.log.truncateFrom(2);
    replica.log.append(block(2, 2, 2));
    return [ours[1]!.bytes.toString('base64')];
  };
  const { repair, entries, replica } = await nodeWith(ours, [ours[0]!, ours[2]!], [other]);
  await repair.repair(2);
  expect(await entries()).not.toContain('2 of term 1');
});

it("when the log is truncated inside a corrupt record, the record's entries are not recovered if a later term has overwritten one", async () => {
  const { repair, replica } = await nodeWith([block(1, 1, 1), block(2, 1, 2)], []);
  expect(await repair.salvage({ first: 2, last: 3 })).toMatchObject([{ firstIndex: 2, lastIndex: 3, term: 1 }]);
  replica.log.truncateFrom(3);
  replica.log.append(block(3, 2, 1));
  replica.writes.durableIndex = 2;
  expect(await repair.salvage({ first: 2, last: 3 })).toBeNull();
});

it('a truncation inside a corrupt record fetches the remaining entries from peers if they are not cached', async () => {
  const theirs = [block(1, 1, 1), block(2, 1, 2), block(4, 2, 1)];
  const { repair } = await nodeWith(theirs, [], [(await nodeWith(theirs)).answer]);
  expect(await repair.salvage({ first: 2, last: 3 })).toMatchObject([{ firstIndex: 2, lastIndex: 3, term: 1 }]);
});
