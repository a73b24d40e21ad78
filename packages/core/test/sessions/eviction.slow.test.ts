import { expect, it } from 'vitest';
import { SessionTable } from '../../src/sessions/session-table.js';
import { Tombstones } from '../../src/sessions/tombstones.js';
import { TestCluster } from '../node/support/cluster.js';
import { tableOf } from './table-of.js';

const command = Buffer.from('pay');
const outcome = { index: 1, term: 1, holder: 0, fingerprint: 0, kind: 'nothing', data: '' };
const longId = (n) => String(n).padStart(128, '.');

function run(table, id, time, keepsEvicted = false) {
  const request = { id, ttlMs: 1_000, holder: 0, sequence: 1, acknowledged: 0, command, keepsEvicted };
  const verdict = table.decide(request, time);
  if (verdict === null) table.record(request, outcome);
  return verdict?.type ?? 'applied';
}

it('an evicted session is not opened again within its time to live, also after a snapshot', () => {
  const table = new SessionTable(() => {});
  expect(run(table, 'order', 0)).toBe('applied');
  for (let n = 0; n < 225_000; n++) run(table, longId(n), 1, n === 30_000);
  expect(run(table, 'order', 999)).toBe('expired');
  expect(run(tableOf(table.serialize()), 'order', 999)).toBe('expired');
});

it('while the list of ended session ids is full, new sessions are rejected until the oldest ids expire', () => {
  const generations = Array.from({ length: 21 }, (_, i) => [[`id ${i}`, 1]]);
  const keptUntil = generations.map((_, i) => 100 + i);
  const table = tableOf(JSON.stringify({ ended: generations, keptUntil, sessions: [] }));
  table.expire(99);
  expect([run(table, 'new', 99), run(table, 'id 0', 99)]).toEqual(['full', 'expired']);
  table.expire(100);
  expect([run(table, 'new', 100), run(table, 'id 1', 100)]).toEqual(['applied', 'expired']);
  const ended = Object.assign(new Tombstones(generations), { keptUntil });
  ended.expire(1_000);
  expect(ended.generations).toHaveLength(2);
});

it('a cluster switches to the newer session format only when its table fills up', async () => {
  await using cluster = await TestCluster.start(['a']);
  const node = await cluster.leader();
  const open = (id) => node.apply({ add: 1 }, { session: { id, sequence: 1 } });
  const versionOf = async (id) => (await node.readLog({ from: (await open(id)).index, limit: 1 }))[0].data[0];
  expect(await versionOf('early')).toBe(1);
  await Promise.all(Array.from({ length: 30_000 }, (_, n) => open(longId(n))));
  expect(await versionOf('crowded')).toBe(2);
  await node.snapshot();
  await node.stop();
  const again = await cluster.start('a');
  expect((await again.apply({ add: 1 }, { session: { id: 'early', sequence: 1 } })).value).toBe(1);
});
